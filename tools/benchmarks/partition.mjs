// Partitions servers from each other, but not from clients. They all use the loopback interface of a private network
// namespace, so each runs with its port as its group id, and nftables marks a connection with the group that opened it.
import { PORTS, run } from "./servers.mjs";

/** Call this before any server starts. */
export async function preparePartitions() {
  await run("ip", "link", "set", "lo", "up");
  await run("nft", `add table ip bench
    add chain ip bench opened { type filter hook output priority 0; }
    add chain ip bench arriving { type filter hook input priority 0; }
    add rule ip bench opened ct state new ct mark set meta skgid map { ${PORTS.map((port) => `${port} : ${port}`)} }`);
}

export async function partition(minority, all) {
  const sides = [minority, all.filter((server) => !minority.includes(server))];
  const [one, other] = sides.map((side) => `{ ${side.map(({ port }) => port)} }`);
  const drop = (from, to) => ["sport", "dport"].map((end) => `add rule ip bench arriving ct mark ${from} tcp ${end} ${to} drop`);
  await run("nft", [...drop(one, other), ...drop(other, one)].join("\n"));
}

export const heal = () => run("nft", "flush chain ip bench arriving");

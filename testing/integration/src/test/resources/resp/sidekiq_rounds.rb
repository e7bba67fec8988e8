# Rounds through Sidekiq until a file appears, one line for each. A round enqueues jobs through one port, and ends once a
# Sidekiq process on the other port has run those that were acknowledged. That process loads this file too.
require "set"
require "sidekiq"

JOBS_PER_ROUND = 3

class Job
  include Sidekiq::Worker

  def perform(id)
    sleep 0.02
    $stdout.syswrite("ran #{id}\n")
  end
end

def redis_at(port) = { url: "redis://127.0.0.1:#{port}", network_timeout: 60 }

Redis.silence_deprecations = true
Sidekiq.configure_server { |config| config.redis = redis_at(ENV.fetch("WORKER_PORT")) }
return if Sidekiq.server?

stop, producer_port, worker_port = ARGV
Sidekiq.redis = redis_at(producer_port)
worker = IO.popen({ "WORKER_PORT" => worker_port }, ["sidekiq", "--require", __FILE__, "--concurrency", "3"])
$stdout.sync = true
begun = 0
begin
  until File.exist?(stop)
    waiting = Set.new
    while waiting.size < JOBS_PER_ROUND
      Job.perform_async(begun += 1)
      waiting << begun
    end
    until waiting.empty?
      line = worker.gets or abort("the worker exited")
      if line.start_with?("ran ")
        waiting.delete?(line.split.last.to_i)
      elsif !line.include?(" INFO: ")
        warn line
      end
    end
    puts begun
    sleep 0.05 # The worker's threads block again.
  end
ensure
  Process.kill("KILL", worker.pid)
end

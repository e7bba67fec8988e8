# A client of SentinelClientsTest that enqueues jobs. The Sidekiq process loads this file too.
require "sidekiq"

class Report
  include Sidekiq::Worker

  def perform(number) = $stdout.syswrite("done #{number}\n")
end

$stdout.sync = true
Redis.silence_deprecations = true
sentinels = ENV.fetch("SENTINEL_HOSTS").split(",").map { |host| { host: host, port: 26379 } }
Sidekiq.redis = { url: "redis://mymaster", sentinels: sentinels, role: :master }
return if Sidekiq.server?

number = 1
loop do
  begin
    Report.perform_async(number)
    puts "done #{number}"
    number += 1
  rescue Redis::BaseError => error
    puts "failed: #{error.inspect}"
  end
  sleep 0.1
end

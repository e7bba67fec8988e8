# The Sidekiq process of workloads.mjs. For each number of seconds on its input, it keeps ten jobs in flight for that long,
# and prints how many have run. It exits if a job is lost or runs twice.
require "sidekiq"
require "timeout"

FINISHED = Array.new(10) { Thread::Queue.new }
OVERDUE_SECONDS = 60

class MailJob
  include Sidekiq::Worker

  def perform(producer, number, _text) = FINISHED[producer] << number
end

def now = Process.clock_gettime(Process::CLOCK_MONOTONIC)

def produce(producer, deadline)
  (1..).each do |number|
    MailJob.perform_async(producer, number, "x" * 200)
    raise "a job ran twice" unless FINISHED[producer].pop == number
    return number if now >= deadline
  end
end

def run_rounds
  $stdin.each_line do |seconds|
    deadline = now + Float(seconds)
    producers = FINISHED.each_index.map { |producer| Thread.new { produce(producer, deadline) } }
    puts Timeout.timeout(Float(seconds) + OVERDUE_SECONDS) { producers.sum(&:value) }
  end
  exit!(FINISHED.all?(&:empty?))
end

$stdout.sync = true
Thread.abort_on_exception = true
Redis.silence_deprecations = true
Sidekiq.logger.level = Logger::WARN
Sidekiq.configure_server { |config| config.on(:startup) { Thread.new { run_rounds } } }

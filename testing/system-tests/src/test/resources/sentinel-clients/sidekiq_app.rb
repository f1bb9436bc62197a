# Enqueues and runs Sidekiq jobs. ClientLog describes the output.
require 'sidekiq'

$stdout.sync = true

class Job
  include Sidekiq::Worker

  def perform(number)
    $stdout.write("done #{number}\n")
  end
end

def enqueue(number)
  Job.perform_async(number)
  $stdout.write("ack #{number}\n")
rescue StandardError => e
  $stdout.write("error #{e.class}\n")
end

Sidekiq.configure_server do |config|
  addresses = ENV.fetch('SENTINELS').split(',').map { |address| address.split(':') }
  sentinels = addresses.map { |host, port| { host: host, port: port.to_i } }
  config.redis = { url: 'redis://mymaster', sentinels: sentinels, role: :master }
  config.on(:startup) do
    $stdout.write("version #{Sidekiq::VERSION}\n")
    Thread.new do
      0.step do |number|
        enqueue(number)
        sleep 0.1
      end
    end
  end
end

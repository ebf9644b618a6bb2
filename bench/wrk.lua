-- The requests of wrk.py. Arguments: the percentage of reads, the pause in milliseconds, and the number of keys.
function init(arguments)
  reads, pause, keys = tonumber(arguments[1]), tonumber(arguments[2]), tonumber(arguments[3])
  value = string.rep("x", 100)
  math.randomseed(os.time() % 30000 * 65536 + tonumber(wrk.port))
  if pause > 0 then delay = function() return pause end end
end

function request()
  local path = "/v1/kv/bench/" .. math.random(0, keys - 1)
  if math.random(100) <= reads then return wrk.format("GET", path) end
  return wrk.format("PUT", path, nil, value)
end

function done(all, micros)
  local failed = all.errors.status + all.errors.timeout + all.errors.connect + all.errors.read + all.errors.write
  print(all.requests - all.errors.status, failed, micros:percentile(50), micros:percentile(99))
end

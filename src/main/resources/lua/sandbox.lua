-- Defines what a script can see. This file runs with Lua's real globals; a script
-- gets only the table `offered`. A script may modify these tables, because all of Lua's memory is
-- reset before the next script.
--
-- The hook counts a call of a C function as one instruction, however long it runs. So a C function
-- is offered directly only if its time is at most linear in one of its arguments. The others are
-- wrapped to charge steps for their work, or are replaced by functions in Java.

local host, json_null = ...
local error, select, type, unpack = error, select, type, unpack
local byte, format, rep, sub = string.byte, string.format, string.rep, string.sub
local concat, insert, remove, sort = table.concat, table.insert, table.remove, table.sort
local abs, floor, max, min = math.abs, math.floor, math.max, math.min

-- Errors

local is_one_line

-- The script's current line. A tail call, `return f()`, drops the script's frame: then it is "?".
local function line()
  for level = 2, 16 do
    local frame = debug.getinfo(level, "Sl")
    if frame and frame.source == "@user_script" then return frame.currentline end
  end
  return is_one_line and 1 or "?"
end

-- An error that names a line of this file gets the script's line instead.
local function located(problem, at)
  local rest = type(problem) == "string" and string.match(problem, "^sandbox:%d+:(.*)")
  return rest and "user_script:" .. at .. ":" .. rest or problem
end

local function bad(position, name, why)
  error(format("bad argument #%d to '%s' (%s)", position, name, why))
end

local function typed(kind, value, position, name)
  if type(value) ~= kind then bad(position, name, kind .. " expected, got " .. type(value)) end
  return value
end

local function text(value, position, name)
  return type(value) == "number" and value .. "" or typed("string", value, position, name)
end

local function number(value, position, name)
  return tonumber(value) or typed("number", value, position, name)
end

-- An integer argument. It must be below 2^30, so that sums of two cannot overflow in Lua's C code.
local function integer(value, position, name)
  value = number(value, position, name)
  if not (abs(value) < 2 ^ 30) then bad(position, name, "out of range") end
  return (math.modf(value))
end

-- Java

local function java(...)
  local ok, result = host(...)
  if not ok then error(result) end
  return result
end

local function charge(steps)
  if steps > 16 then host("charge", steps) end
end

local function charge_arguments(steps_for_each, ...)
  local all, steps = { ... }, 0
  for i = 1, select("#", ...) do
    steps = steps + steps_for_each + (type(all[i]) == "string" and #all[i] / 8 or 0)
  end
  charge(steps)
end

-- Copies the listed names of a library. Using a name in `refused` raises an error that explains it.
local function library(from, names, prefix, refused)
  local chosen, messages = {}, {}
  for name in string.gmatch(names, "%S+") do chosen[name] = from[name] end
  for name in string.gmatch(refused or "", "%S+") do messages[name] = true end
  return setmetatable(chosen, {
    __index = function(_, name)
      if messages[name] then error("'" .. prefix .. name .. "' is not offered in scripts here") end
      if from == _G then
        error("Script attempted to access nonexistent global variable '" .. name .. "'")
      end
    end,
  })
end

-- Basic functions

local offered = library(_G,
  "_VERSION assert error ipairs next pairs rawequal rawget rawset select type", "",
  [[collectgarbage coroutine gcinfo getfenv getmetatable load loadstring newproxy os
    setfenv setmetatable]])

function offered.tonumber(value, base)
  if type(value) == "string" then charge(#value / 8) end
  return tonumber(value, base)
end

-- Lua's tostring prints memory addresses, which differ between runs. This one numbers the values.
local names, named = {}, 0
local function name_of(value)
  if type(value) ~= "table" and type(value) ~= "function" then return tostring(value) end
  if not names[value] then
    named = named + 1
    names[value] = format("%s: 0x%08x", type(value), named)
  end
  return names[value]
end
offered.tostring = name_of

function offered.unpack(list, first, last)
  typed("table", list, 1, "unpack")
  first, last = integer(first or 1, 2, "unpack"), integer(last or #list, 3, "unpack")
  charge(min(last - first, 8000))
  return unpack(list, first, last)
end

local function caught(handler, ok, ...)
  if ok then return true, ... end
  return false, (select(2, pcall(handler, located(..., line()))))
end

local function message_of(problem)
  return type(problem) == "table" and type(problem.err) == "string" and problem.err or problem
end

function offered.pcall(...) return caught(message_of, pcall(...)) end

-- When the hook stops a script, Lua's own xpcall would call the handler inside the hook. Hooks are
-- off there, so an endless handler would never end. This one calls the handler after unwinding.
function offered.xpcall(body, handler) return caught(handler, pcall(body)) end

-- Tables. For a table with holes, `#` can be far larger than the number of entries, and Lua's C
-- functions loop over that length. So they are charged by the length first.

local tables = library(table, "getn", "table.", "foreach foreachi setn")
offered.table = tables

local function length(list, name) return integer(#typed("table", list, 1, name), 1, name) end

function tables.insert(list, ...)
  if select("#", ...) == 2 then charge(length(list, "insert") - integer(..., 2, "insert")) end
  insert(list, ...)
end

function tables.remove(list, position)
  if position then charge(length(list, "remove") - integer(position, 2, "remove")) end
  return remove(list, position)
end

function tables.concat(list, separator, first, last)
  local size = length(list, "concat")
  first, last = integer(first or 1, 3, "concat"), integer(last or size, 4, "concat")
  charge(10 * (last - first))
  local result = concat(list, separator, first, last)
  charge(#result / 8)
  return result
end

function tables.sort(list, before)
  charge(length(list, "sort"))
  sort(list, before and function(a, b) return (before(a, b)) end or function(a, b) return a < b end)
end

function tables.maxn(list)
  local highest = 0
  for key in pairs(list) do
    if type(key) == "number" and key > highest then highest = key end
  end
  return highest
end

-- Strings

local strings = library(string, "len", "string.", "dump gfind")
offered.string = strings
getmetatable("").__index = strings

for _, name in ipairs { "lower", "upper", "reverse", "sub" } do
  strings[name] = function(subject, first, last)
    local result = string[name](text(subject, 1, name), first, last)
    charge(#result / 4)
    return result
  end
end

local function counted(...)
  charge(select("#", ...))
  return ...
end

function strings.byte(...) return counted(byte(...)) end

function strings.char(...)
  charge_arguments(1, ...)
  return string.char(...)
end

function strings.format(...)
  charge_arguments(50, ...)
  return format(...)
end

function strings.rep(part, times)
  part, times = text(part, 1, "rep"), integer(times, 2, "rep")
  charge(max(#part, 1) * times / 4)
  return rep(part, times)
end

-- Checks the arguments of a search. Returns the subject, the pattern, and the start offset from 0.
local function search(name, subject, pattern, first)
  subject, first = text(subject, 1, name), integer(first or 1, 3, name)
  local offset = first < 0 and #subject + first or first - 1
  return subject, text(pattern, 2, name), max(0, min(offset, #subject))
end

local function captures(subject, match)
  if not match then return nil end
  if #match == 2 then return sub(subject, match[1], match[2]) end
  return unpack(match, 3)
end

function strings.find(subject, pattern, first, is_plain)
  subject, pattern, first = search("find", subject, pattern, first)
  if is_plain or not string.find(pattern, "[%^$*+?.([%%-]") then
    local at = java("index", subject, pattern, first)
    if at then return at, at + #pattern - 1 end
  else
    local match = java("matches", subject, pattern, first, 1)[1]
    if match then return unpack(match) end
  end
  return nil
end

function strings.match(subject, pattern, first)
  subject, pattern, first = search("match", subject, pattern, first)
  return captures(subject, java("matches", subject, pattern, first, 1)[1])
end

function strings.gmatch(subject, pattern)
  subject, pattern = search("gmatch", subject, pattern)
  if sub(pattern, 1, 1) == "^" then pattern = "%" .. pattern end
  local matches, i = java("matches", subject, pattern, 0, #subject + 1), 0
  return function()
    i = i + 1
    return captures(subject, matches[i])
  end
end

local function replacement(with, whole, ...)
  if type(with) == "function" then return with(...) or whole end
  if type(with) == "table" then return with[...] or whole end
  local parts = { [0] = whole, ... }
  charge(#text(with, 3, "gsub"))
  return (string.gsub(with, "%%(.)", function(letter)
    if not tonumber(letter) then return letter end
    return parts[tonumber(letter)] or error("invalid capture index")
  end))
end

function strings.gsub(subject, pattern, with, most)
  subject, pattern = search("gsub", subject, pattern)
  local matches = java("matches", subject, pattern, 0, integer(most or #subject + 1, 4, "gsub"))
  local parts, rest = {}, 1
  for i, match in ipairs(matches) do
    parts[2 * i - 1] = sub(subject, rest, match[1] - 1)
    parts[2 * i] = replacement(with, sub(subject, match[1], match[2]), captures(subject, match))
    rest = match[2] + 1
  end
  return concat(parts) .. sub(subject, rest), #matches
end

-- Numbers

offered.math = library(math, [[abs acos asin atan atan2 ceil cos cosh deg exp floor fmod frexp huge
  ldexp log log10 mod modf pi pow rad sin sinh sqrt tan tanh]])

function offered.math.max(...)
  if select("#", ...) > 2 then charge_arguments(1, ...) end
  return max(...)
end

function offered.math.min(...)
  if select("#", ...) > 2 then charge_arguments(1, ...) end
  return min(...)
end

function offered.math.random(low, high)
  if not low then return java("random") end
  local last = high and 2 or 1
  if not high then low, high = 1, low end
  low, high = floor(number(low, 1, "random")), floor(number(high, last, "random"))
  if low > high then bad(last, "random", "interval is empty") end
  return low + floor(java("random") * (high - low + 1))
end

function offered.math.randomseed(seed) java("randomseed", number(seed, 1, "randomseed")) end

offered.bit = {}
for name, least in pairs { tobit = 1, bnot = 1, bswap = 1, band = 1, bor = 1, bxor = 1,
  lshift = 2, rshift = 2, arshift = 2, rol = 2, ror = 2 } do
  offered.bit[name] = function(...)
    local all = { ... }
    for i = 1, max(least, select("#", ...)) do all[i] = number(all[i], i, name) end
    return java(name, unpack(all))
  end
end

function offered.bit.tohex(value, digits)
  value, digits = java("tobit", number(value, 1, "tohex")), number(digits or 8, 2, "tohex")
  return sub(format(digits < 0 and "%08X" or "%08x", value % 2 ^ 32), 9 - min(8, abs(digits)))
end

-- JSON

offered.cjson = library({}, "", "cjson.", [[decode_invalid_numbers decode_max_depth new
  encode_invalid_numbers encode_keep_buffer encode_max_depth encode_number_precision
  encode_sparse_array]])
offered.cjson.null = json_null

function offered.cjson.encode(value) return java("encode", value) end

function offered.cjson.decode(json) return java("decode", text(json, 1, "decode")) end

-- MessagePack and binary structures. Java returns their results as a list with its length `n`.

local function results(list)
  charge(list.n)
  return unpack(list, 1, list.n)
end

offered.cmsgpack, offered.struct = {}, {}

function offered.cmsgpack.pack(...) return java("cmsgpack.pack", ...) end

function offered.cmsgpack.unpack_limit(data, most, offset)
  return results(java("cmsgpack.unpack", text(data, 1, "unpack"), integer(most, 2, "unpack"),
    integer(offset or 0, 3, "unpack")))
end

local unpack_limit = offered.cmsgpack.unpack_limit

function offered.cmsgpack.unpack(data) return unpack_limit(data, 0) end

function offered.cmsgpack.unpack_one(data, offset) return unpack_limit(data, 1, offset) end

function offered.struct.size(layout) return java("struct.size", text(layout, 1, "size")) end

-- Lua converts between numbers and strings, so Java gets each value in both forms.
function offered.struct.pack(layout, ...)
  charge_arguments(50, ...)
  local values = { ... }
  for i, value in ipairs(values) do values[i] = { text(value, i + 1, "pack"), tonumber(value) } end
  return java("struct.pack", text(layout, 1, "pack"), values)
end

function offered.struct.unpack(layout, data, first)
  return results(java("struct.unpack", text(layout, 1, "unpack"), text(data, 2, "unpack"),
    integer(first or 1, 3, "unpack")))
end

-- Redis

local redis = library({}, "", "redis.", "acl_check_cmd breakpoint debug set_repl")
offered.redis, offered.server = redis, redis
redis.LOG_DEBUG, redis.LOG_VERBOSE, redis.LOG_NOTICE, redis.LOG_WARNING = 0, 1, 2, 3
redis.REDIS_VERSION, redis.REDIS_VERSION_NUM = "7.2.4", 0x070204

for _, name in ipairs { "call", "pcall", "error_reply", "status_reply", "setresp" } do
  redis[name] = function(...) return java(name, ...) end
end

function redis.sha1hex(...)
  if select("#", ...) ~= 1 then error { err = "ERR wrong number of arguments" } end
  local subject = text(... or "", 1, "sha1hex")
  charge(100 + #subject / 2)
  return java("sha1hex", subject)
end

-- Old scripts call this to have their effect replicated instead of their text, as always happens.
function redis.replicate_commands() return true end

function redis.log(level, ...)
  local count, words = select("#", ...), { ... }
  if count == 0 then error { err = "ERR server.log() requires two arguments or more." } end
  level = tonumber(level) or error { err = "ERR First argument must be a number (log level)." }
  if level < 0 or level > 3 then error { err = "ERR Invalid log level." } end
  for i = 1, count do words[i] = name_of(words[i]) end
  charge(1000)
  java("log", sub(concat(words, " "), 1, 1000))
end

-- Running

local globals = setmetatable({}, {
  __index = offered,
  __newindex = function() error("Attempt to modify a readonly table") end,
})
offered._G, offered.KEYS, offered.ARGV = globals, false, false

-- Sandbox.java calls this for each script. Returns the result, or an error message and its line.
return function(script, given, has_one_line)
  is_one_line = has_one_line
  offered.KEYS, offered.ARGV = given.KEYS, given.ARGV
  local at = "?"
  local ok, result = xpcall(setfenv(script, globals), function(problem)
    at = line() .. ""
    return problem
  end)
  if ok then return result end
  if type(result) ~= "table" then return "ERR " .. name_of(located(result, at)), at end
  result = rawget(result, "err")
  return type(result) == "string" and result or "ERR unknown error", at
end

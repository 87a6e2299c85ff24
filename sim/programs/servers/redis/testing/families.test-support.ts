/** Templates of commands by family. `any-command.test-support.ts` explains their placeholders. */
export const families: { readonly [name: string]: string } = {
  strings: `
    SET key value
    SET key value NX|XX? GET? [EX|PX seconds]? KEEPTTL?
    GET key
    GET
    MGET key+
    MSET [key value]+
    MSETNX [key value]+
    MSET key value key
    SETNX key value
    SETEX key seconds value
    PSETEX key seconds value
    GETSET key value
    GETDEL key
    GETEX key [PERSIST|[EX seconds]]?
    STRLEN key
    LCS key key LEN|IDX|WITHMATCHLEN|NOPE? [MINMATCHLEN int]? IDX?
    APPEND key value
    GETRANGE key int int
    SETRANGE key int value
    INCR|DECR key
    INCRBY|DECRBY key int|value
    INCRBYFLOAT key float
    LPUSH key value
    TTL key
    NOPE key value`,
  bits: `
    SETBIT key bit 0|1|2
    SETBIT key bit 1
    GETBIT key bit
    BITCOUNT key
    BITCOUNT key int int BIT|BYTE?
    BITPOS key 0|1|2
    BITPOS key 0|1 int int? BIT|BYTE?
    BITFIELD key [GET width place]? [OVERFLOW SAT|FAIL|WRAP]? [SET|INCRBY width place value|int]+
    BITFIELD key SET width place value OVERFLOW SAT|FAIL INCRBY width place value|int GET width place
    BITFIELD_RO key GET width place
    BITFIELD|BITFIELD_RO key GET|SET|NOPE width place int
    BITOP AND|OR|XOR|NOT key key+
    SET key value
    GET key`,
  hashes: `
    HSET key [field value]+
    HSET key field value field
    HMSET key [field value]+
    HSETNX key field value
    HGET key field
    HMGET key field+
    HGETALL|HKEYS|HVALS|HLEN key
    HEXISTS|HSTRLEN key field
    HDEL key field+
    HINCRBY key field int
    HINCRBYFLOAT key field float
    HSCAN key 0 [MATCH *]?
    TYPE key
    DEL key
    SET key value`,
  lists: `
    LPUSH|RPUSH|LPUSHX|RPUSHX key value+
    LPOP|RPOP key count?
    LLEN key
    LINDEX key int
    LRANGE key int int
    LTRIM key int int
    LREM key int value
    LSET key int value
    LINSERT key BEFORE|AFTER value value
    LPOS key value [RANK int]? [COUNT int]? [MAXLEN int]?
    RPOPLPUSH key key
    LMOVE key key end end
    LMPOP count key+ end [COUNT count]?
    SORT key ALPHA? DESC? [LIMIT int int]?
    EXISTS key+
    SET key value`,
  sets: `
    SADD key value+
    SREM key value+
    SCARD key
    SISMEMBER key value
    SMISMEMBER key value+
    SMEMBERS key
    SMOVE key key value
    SUNION|SINTER|SDIFF key+
    SUNIONSTORE|SINTERSTORE|SDIFFSTORE key key+
    SINTERCARD count key+ [LIMIT count]?
    SORT key ALPHA
    SSCAN key 0 MATCH nothing
    SRANDMEMBER key 0
    RPUSH key value`,
  'sorted sets': `
    ZADD key [score field]+
    ZADD key NX|XX? GT|LT? CH? INCR? score field
    ZINCRBY key score field
    ZSCORE|ZRANK|ZREVRANK key field
    ZMSCORE key field+
    ZREM key field+
    ZCARD key
    ZCOUNT key from to
    ZRANGE key int int REV? WITHSCORES?
    ZRANGE key from to BYSCORE [LIMIT int int]? WITHSCORES?
    ZRANGE key to from BYSCORE REV [LIMIT int int]? WITHSCORES?
    ZREVRANGE key int int WITHSCORES?
    ZRANGEBYSCORE key from to WITHSCORES? [LIMIT int int]?
    ZREVRANGEBYSCORE key to from WITHSCORES?
    ZREMRANGEBYSCORE key from to
    ZREMRANGEBYRANK key int int
    ZPOPMIN|ZPOPMAX key count?
    ZMPOP count key+ MIN|MAX [COUNT count]?
    ZRANGESTORE key key int int
    ZUNIONSTORE|ZINTERSTORE key count key+ [WEIGHTS score+]? [AGGREGATE SUM|MIN|MAX]?
    ZUNION|ZINTER|ZDIFF count key+ WITHSCORES?
    ZDIFFSTORE key count key+
    ZINTERCARD count key+ [LIMIT count]?
    SADD key field+
    DEL key`,
  'sorted sets of one score': `
    ZADD key [0 field]+
    ZADD key [0 field]+
    ZREM key field
    ZLEXCOUNT key low high
    ZRANGE key low high BYLEX WITHSCORES?
    ZRANGEBYLEX key low high [LIMIT int int]?
    ZREVRANGEBYLEX key high low
    ZREMRANGEBYLEX key low high`,
  streams: `
    XADD key newId [field value]+
    XADD key newId [field value]+
    XADD key NOMKSTREAM? MAXLEN count newId field value
    XADD key MINID ~? newId newId field value
    XADD key newId field
    XLEN key
    XRANGE key id|- id|+ [COUNT count]?
    XREVRANGE key id|+ id|- [COUNT count]?
    XDEL key id+
    XTRIM key MAXLEN|MINID ~|=? count
    XREAD [COUNT count]? STREAMS key id
    XREAD STREAMS key key id id
    XGROUP CREATE key group id MKSTREAM?
    XGROUP SETID key group id
    XGROUP DESTROY key group
    XGROUP CREATECONSUMER key group consumer
    XGROUP DELCONSUMER key group consumer
    XREADGROUP GROUP group consumer [COUNT count]? NOACK? STREAMS key >|id
    XREADGROUP GROUP group consumer STREAMS key >
    XACK key group id+
    XPENDING key group
    XCLAIM key group consumer 0 id+ FORCE? JUSTID?
    XAUTOCLAIM key group consumer 0 id [COUNT count]? JUSTID?
    XINFO GROUPS key
    XINFO STREAM key
    XSETID key id
    DEL key
    SET key value`,
  keys: `
    SET key value
    HSET key field value
    SADD key 1
    ZADD key 1 field
    RPUSH key value+
    XADD key newId field value
    EXPIRE key seconds NX|XX|GT|LT? GT|LT?
    EXPIREAT key 4000000000|1|x
    PEXPIREAT key 4000000000000 NX|XX|GT|LT?
    TTL|EXPIRETIME|PEXPIRETIME|PERSIST|TYPE key
    DEL|UNLINK|EXISTS|TOUCH key+
    RENAME|RENAMENX key key
    COPY key key REPLACE? [DB 0|1]?
    MOVE key 1|0
    SELECT 0|1
    KEYS *|?|[ab]|[^a]|\\a
    DBSIZE
    OBJECT ENCODING key
    OBJECT NOPE key
    SCAN 0 COUNT 1000 MATCH nothing
    FLUSHDB
    SWAPDB 0 1`,
  transactions: `
    MULTI
    EXEC
    DISCARD
    WATCH key+
    UNWATCH
    SET key value
    INCR key
    GET key
    GET
    NOPE
    LPUSH key value
    BLPOP key+ 0.001
    BZPOPMIN key 0.001
    XREAD BLOCK 1 STREAMS key $`,
  connection: `
    PING value?
    PING a b
    ECHO value
    SELECT int
    CLIENT GETNAME
    CLIENT SETNAME value|name
    CLIENT NOPE
    CLIENT SETNAME
    CLIENT
    AUTH x
    AUTH default x
    AUTH x y
    HELLO 4
    HELLO x
    HELLO 3 SETNAME
    CONFIG GET maxmemory
    CONFIG GET appendfsync
    CONFIG SET nope 1
    CONFIG NOPE
    CONFIG GET
    CONFIG SET maxmemory
    PUBLISH a b
    PUBSUB CHANNELS
    PUBSUB NUMSUB a b
    PUBSUB NUMPAT
    PUBSUB NOPE
    SUBSCRIBE key
    PSUBSCRIBE key*
    UNSUBSCRIBE key?
    PUNSUBSCRIBE
    WAIT 0 0
    ROLE
    RESET
    INFO nothing`,
};

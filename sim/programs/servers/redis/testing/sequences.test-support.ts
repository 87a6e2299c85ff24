/** Commands whose answers depend on each other, by what they show. */
export const sequences: { readonly [shows: string]: string } = {
  'scripts that change nothing': `
    EVAL_RO "return redis.call('set',KEYS[1],'x')" 1 a
    EVAL_RO "return redis.call('publish','a','b')" 0
    EVAL_RO "return redis.call('get',KEYS[1])" 1 a
    EVAL_RO "#!lua\nreturn 1" 0
    EVAL "#!lua flags=no-writes\nreturn redis.call('set',KEYS[1],'x')" 1 a
    EVAL "#!lua flags=no-writes,allow-oom\nreturn x.y" 0
    EVAL "#!lua flags=foo\nreturn 1" 0
    EVAL "#!js\nreturn 1" 0
    EVAL "#!lua name=x\nreturn 1" 0
    EVAL "#!lua" 0`,
  'times that do not fit': `
    SET a 1
    EXPIRE a -9223372036854776
    EXPIRE a 9223372036854776
    PEXPIRE a 9223372036854775807
    EXPIREAT a 9223372036854775807
    SET a 1 EX 9223372036854776
    GET a`,
  'orders of SORT': `
    ZADD z 1 a 2 b 3 c
    SORT z BY nosort
    SORT z BY nosort DESC
    SORT z BY nosort DESC LIMIT 0 1
    SORT z BY nosort DESC LIMIT 1 5
    SORT z ALPHA DESC LIMIT 1 1
    SADD s b a aa c
    SORT s BY x STORE out
    LRANGE out 0 -1
    EVAL "return redis.call('SORT','s','BY','x','DESC')" 0
    RPUSH l 3 1 2
    SORT l BY nosort DESC LIMIT 0 2`,
  'ids of streams': `
    XADD s 1-18446744073709551615 a b
    XADD s 2-9007199254740993 c d
    XADD s 2-* e f
    XRANGE s - +
    XRANGE s (1-18446744073709551615 +
    XRANGE s (18446744073709551615-18446744073709551615 +
    XRANGE s - (0-0
    XREVRANGE s + - COUNT 1
    XADD s 18446744073709551615-18446744073709551615 a b
    XADD s * a b
    XADD s 99999999999999999999-1 a b`,
  'settings of streams': `
    XSETID nothing 1-1 0
    XSETID nothing 1-1
    XADD s 1-1 a b
    XSETID s 200-0 ENTRIESADDED 100 MAXDELETEDID 100-0
    XSETID s 1-1 ENTRIESADDED -1 MAXDELETEDID 0-0
    XSETID s 1-1 ENTRIESADDED 0 MAXDELETEDID 0-0
    XSETID s 1-1 MAXDELETEDID 2-0
    XGROUP CREATE s g $
    XGROUP SETID s g -
    XGROUP SETID s g +
    XGROUP SETID s g 0 ENTRIESREAD -2
    XAUTOCLAIM s g c 0 0 COUNT 8070450532247928833
    XADD s MAXLEN 1 MINID 1 * a b`,
  'groups of streams': `
    XADD s 1-1 a b
    XADD s 1-2 c d
    XGROUP CREATE s g 1-2
    XREADGROUP GROUP g ann STREAMS s >
    XINFO CONSUMERS s g
    XGROUP SETID s g 0
    XREADGROUP GROUP g ann COUNT 1 STREAMS s >
    XCLAIM s g bob 0 1-2 JUSTID
    XINFO STREAM s
    XPENDING s g - + 10 bob
    XPENDING s g
    XGROUP DELCONSUMER s g ann
    XPENDING s g
    XCLAIM s g bob 0 1-1 TIME x`,
  'counts of random members': `
    SADD s a
    SRANDMEMBER s -9223372036854775809
    SRANDMEMBER s -9223372036854775808
    HSET h a 1
    HRANDFIELD h -9223372036854775808
    HRANDFIELD h -9223372036854775807 WITHVALUES
    HRANDFIELD h 5
    ZADD z 1 a
    ZRANDMEMBER z -9223372036854775808
    ZRANDMEMBER z 1 WITHSCORES
    SPOP s 2
    EXISTS s`,
  'patterns with many stars': `
    SET aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa 1
    KEYS a*a*a*a*a*a*a*a*a*a*a*a*a*a*a*a*a*a*a*a*b
    KEYS a*a*a*a*a*a*a*a*a*a*a*a*a*a*a*a*a*a*a*a*a
    SCAN 0 COUNT 100 MATCH *a?[^b]\\a*`,
  'encodings, and scans of small values': `
    SADD s 1 2 3
    OBJECT ENCODING s
    SADD s a
    SREM s a
    OBJECT ENCODING s
    HSET h a 1 b 2
    HSCAN h 0 COUNT 1
    ZADD z 1 a 2 b
    ZSCAN z 0 COUNT 1`,
  'limits of compact values': `
    CONFIG SET hash-max-listpack-entries 2 zset-max-ziplist-value 3 set-max-intset-entries 2
    HSET h a 1 b 2
    OBJECT ENCODING h
    HSET h c 3
    OBJECT ENCODING h
    ZADD z 1 long
    OBJECT ENCODING z
    SADD s 1 2 3
    OBJECT ENCODING s
    CONFIG SET hash-max-listpack-entries 512 zset-max-listpack-value 64 set-max-intset-entries 512
    CONFIG SET appendfsync always appendfsync no
    CONFIG|GET port
    OBJECT FREQ h
    MULTI
    SAVE
    EXEC`,
  'copies of values in texts': `
    DUMP nothing
    SET a 1
    RESTORE a 0 x
    RESTORE b 0 x
    RESTORE b -1 x
    RESTORE b 0 x FREQ 256
    RESTORE b 0 x IDLETIME -1
    RESTORE b 0 x NOPE`,
  'numbers at their limits': `
    INCRBYFLOAT a 1e300
    INCRBYFLOAT a 1e-999999999
    INCRBYFLOAT a 1e-400
    INCRBYFLOAT a 1e5000
    ZADD z 1e-999999999 a
    BLPOP nothing 1e300
    BLPOP nothing 9223372036854775807
    XREAD BLOCK -1 STREAMS s 0
    WAIT 0 -1
    SETBIT b 4294967296 1
    SETRANGE b 9223372036854775807 x
    SCAN 0 COUNT 99999999999999999999
    SINTERCARD 99999999999 a
    EVAL "return 1" 9223372036854775807
    RPUSH l a b c
    LRANGE l -9223372036854775808 9223372036854775807
    LPOS l b COUNT 9223372036854775807 MAXLEN 9223372036854775807
    SORT l ALPHA LIMIT 9223372036854775807 9223372036854775807
    LPOP l 4611686018427387904
    ZADD z 1 a 2 b
    ZRANGEBYSCORE z -inf +inf LIMIT 9223372036854775807 1
    ZRANDMEMBER z -4611686018427387905 WITHSCORES
    SELECT 99999999999999999999`,
  'bits at the edges': `
    SETBIT a 0 1
    BITCOUNT a 0 -2
    BITCOUNT a -1 -2
    BITPOS a 1 0 -5
    SETBIT a 4294967296 1`,
  'letters of events': `
    CONFIG SET notify-keyspace-events KEA
    CONFIG GET notify-keyspace-events
    CONFIG SET notify-keyspace-events KE$lszxh
    CONFIG GET notify-keyspace-events
    CONFIG SET notify-keyspace-events nmE
    CONFIG GET notify-keyspace-events
    CONFIG SET notify-keyspace-events ""`,
  CLIENT: `
    CLIENT REPLY SKIP
    PING
    CLIENT REPLY OFF
    PING
    CLIENT REPLY ON
    CLIENT REPLY x
    CLIENT TRACKINGINFO
    CLIENT GETREDIR
    CLIENT KILL id 10 wrong
    CLIENT KILL id 0
    CLIENT KILL type x
    CLIENT KILL user nobody
    CLIENT LIST x
    CLIENT LIST ID x
    CLIENT UNBLOCK 1 x`,
};

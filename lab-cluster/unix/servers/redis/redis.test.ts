// Tests the Redis server with redis-cli.
import { expect, test } from 'vitest';
import { runCommand } from '../../testing.ts';
import { servers } from '../registry.ts';

function cli(commands: readonly string[], options = ''): string {
  const script = commands.map((command) => `redis-cli ${options} ${command}`).join('; ');
  return runCommand(['sh', '-c', `redis-server & sleep 0.1; ${script}`], { tools: servers }).stdout;
}

test('keeps strings, counters, lists, hashes and sets', () => {
  expect(cli(['PING', 'SET a "b c"', 'GET a', 'INCR n', 'INCRBY n 5', 'GET nothing', 'EXISTS a n x'])).toBe(
    'PONG\nOK\nb c\n1\n6\n\n2\n',
  );
  expect(cli(['RPUSH l 1 2 3', 'LPUSH l 0', 'LRANGE l 0 -1', 'LRANGE l 0 -2', 'LPOP l'])).toBe(
    '3\n4\n0\n1\n2\n3\n0\n1\n2\n0\n',
  );
  expect(cli(['HSET h a 1 b 2', 'HGETALL h', 'HINCRBY h a 4', 'SADD s x y x', 'SCARD s', 'TYPE h'])).toBe(
    '2\na\n1\nb\n2\n5\n2\n2\nhash\n',
  );
});

test('keys expire', () => {
  expect(
    cli(['SET a 1 EX 10', 'TTL a', 'PERSIST a', 'TTL a', 'SET b 1 PX 1', 'PING; sleep 0.1', 'GET b', 'TTL b']),
  ).toBe('OK\n10\n1\n-1\nOK\nPONG\n\n-2\n');
});

test('reports errors, and formats replies for a terminal', () => {
  const replies = cli(
    ['SET a b', 'INCR a', 'LPUSH a 1', 'GET', 'NOPE x', 'GET a', 'KEYS "*"', 'GET nothing'],
    '--no-raw',
  ).split('\n');
  expect(replies).toEqual([
    'OK',
    '(error) ERR value is not an integer or out of range',
    '(error) WRONGTYPE Operation against a key holding the wrong kind of value',
    "(error) ERR wrong number of arguments for 'get' command",
    "(error) ERR unknown command 'NOPE', with args beginning with: 'x' ",
    '"b"',
    '1) "a"',
    '(nil)',
    '',
  ]);
});

test('a replica has the keys of its leader, and refuses writes', () => {
  const script = `redis-server & redis-server --port 7000 --replicaof localhost 6379 & sleep 0.1
    redis-cli SET a 1; redis-cli -p 7000 GET a; redis-cli -p 7000 SET a 2; redis-cli -p 7000 INFO replication | grep role`;
  expect(runCommand(['sh', '-c', script], { tools: servers }).stdout).toBe(
    "OK\n1\nREADONLY You can't write against a read only replica.\n\nrole:slave\r\n",
  );
});

test('a replica gives its leader the password of masterauth', () => {
  const script = `redis-server --requirepass pw & redis-server --port 7000 --replicaof localhost 6379 --masterauth pw & sleep 0.1
    redis-cli -a pw SET a 1; redis-cli -p 7000 GET a`;
  expect(runCommand(['sh', '-c', script], { tools: servers }).stdout).toBe('OK\n1\n');
});

test('a server without a password answers a password with an error, and still serves that client', () => {
  expect(cli(['AUTH pw'])).toMatch(
    /^ERR AUTH <password> called without any password configured for the default user\./,
  );
  expect(cli(['AUTH default pw', '-a pw PING'])).toBe('OK\nPONG\n');
  expect(cli(['AUTH shop pw'])).toMatch(/^WRONGPASS /);
});

test('a server with a password refuses other clients', () => {
  const script =
    'redis-server --requirepass secret & sleep 0.1; redis-cli GET a; redis-cli -a secret SET a 1; redis-cli -a wrong PING';
  expect(runCommand(['sh', '-c', script], { tools: servers }).stdout).toBe(
    'NOAUTH Authentication required.\n\nOK\nNOAUTH Authentication required.\n\n',
  );
});

test.each([
  ['a dump at its end', ''],
  ['a log of all writes, also after a crash', '--appendonly yes'],
])('keeps its keys across a restart in %s', (_, options) => {
  const script = `cd /data; redis-server ${options} & sleep 0.1
    redis-cli MSET a 1 b 2; redis-cli RPUSH l x y; redis-cli SET t 1 EX 100; redis-cli DEL b
    kill ${options === '' ? '-TERM' : '-KILL'} %1; sleep 1; redis-server ${options} & sleep 0.1
    redis-cli GET a; redis-cli EXISTS b; redis-cli LRANGE l 0 -1; redis-cli TTL t`;
  expect(runCommand(['bash', '-c', script], { tools: servers, files: { '/data/x': '' } }).stdout).toMatch(
    /1\n0\nx\ny\n99\n$/,
  );
});

test('without a rule for saves, the keys are gone after a restart', () => {
  const script = `redis-server --save "" & sleep 0.1; redis-cli SET a 1; kill $!; sleep 0.1; redis-server & sleep 0.1; redis-cli EXISTS a`;
  expect(runCommand(['sh', '-c', script], { tools: servers }).stdout).toBe('OK\n0\n');
});

test('CONFIG GET shows the configuration file, with sizes in bytes', () => {
  const files = { '/redis-master/redis.conf': 'maxmemory 2mb\nmaxmemory-policy allkeys-lru\n' };
  const script = `redis-server /redis-master/redis.conf & sleep 0.1; redis-cli CONFIG GET 'maxmemory*'; redis-cli CONFIG SET timeout 5
    redis-cli CONFIG GET timeout; redis-cli CONFIG SET nothing 1`;
  expect(runCommand(['sh', '-c', script], { tools: servers, files }).stdout).toBe(
    "maxmemory\n2097152\nmaxmemory-policy\nallkeys-lru\nOK\ntimeout\n5\nERR Unknown option or number of arguments for CONFIG SET - 'nothing'\n\n",
  );
});

test.each([
  [
    [
      'ZADD r 10 ann 30 bob 20 cid',
      'ZREVRANGE r 0 1 WITHSCORES',
      'ZINCRBY r 15.5 ann',
      'ZRANK r ann',
      'ZRANGEBYSCORE r "(20" +inf',
      'TYPE r',
    ],
    '3\nbob\n30\ncid\n20\n25.5\n1\nann\nbob\nzset\n',
  ],
  [
    ['RPUSH l a b c a', 'LREM l 1 a', 'LMOVE l m LEFT RIGHT', 'LRANGE l 0 -1', 'LPOP l 2', 'BLPOP l m 1'],
    '4\n1\nb\nc\na\nc\na\nm\nb\n',
  ],
  [
    ['MSET k1 1 k2 2 k3 3 x 4', 'SCAN 0 MATCH k* COUNT 2', 'SCAN 2 MATCH k* COUNT 2', 'nope a'],
    "OK\n2\nk1\nk2\n0\nk3\nERR unknown command 'nope', with args beginning with: 'a' \n\n",
  ],
])('answers %j', (commands, expected) => {
  expect(cli(commands)).toBe(expected);
});

test('sends messages to the clients that listen, and elements of a list to those that wait', () => {
  const script = `redis-server & sleep 0.1; (redis-cli SUBSCRIBE news > /tmp/news) & (redis-cli BRPOP jobs 0 > /tmp/job) & sleep 0.1
    redis-cli PUBLISH news hello; redis-cli LPUSH jobs one; sleep 0.1; cat /tmp/news /tmp/job; redis-cli BLPOP jobs 1 | wc -c`;
  expect(runCommand(['sh', '-c', script], { tools: servers }).stdout).toBe(
    '1\n1\nsubscribe\nnews\n1\nmessage\nnews\nhello\njobs\none\n1\n',
  );
});

test('runs the commands of a transaction together', () => {
  const script = "redis-server & sleep 0.1; printf 'MULTI\\nINCR a\\nINCR a\\nEXEC\\nEXEC\\n' | redis-cli";
  expect(runCommand(['sh', '-c', script], { tools: servers }).stdout).toBe(
    'OK\nQUEUED\nQUEUED\n1\n2\nERR EXEC without MULTI\n\n',
  );
});

// The messages are those of a real Redis 7.4.7.
test.each([
  ['--maxmemory 256Mi', 'argument must be a memory value'],
  ['--maxmemory 1.5gb', 'argument must be a memory value'],
  ['--maxmemory=1gb', 'Bad directive or wrong number of arguments'],
  ['--appendonly true', "argument must be 'yes' or 'no'"],
  ['--loglevel info', 'argument(s) must be one of the following: debug, verbose, notice, warning, nothing'],
  ['--databases 0', 'argument must be between 1 and 2147483647 inclusive'],
  ['--port tcp://10.96.0.9:6379', "argument couldn't be parsed into an integer"],
  ['--requirepass', 'wrong number of arguments'],
  ['--requirepass a b', 'wrong number of arguments'],
  ['--save 60', 'Invalid save parameters'],
  ['--replicaof leader', 'wrong number of arguments'],
])('the server refuses to start with %s', (options, problem) => {
  const { exitCode, stderr } = runCommand(['redis-server', ...options.split(' ')], { tools: servers });
  expect([exitCode, stderr.trim().split('\n').at(-1)]).toEqual([1, problem]);
});

test('the server names the wrong line of its file', () => {
  const { stderr } = runCommand(['redis-server', '/r.conf'], {
    tools: servers,
    files: { '/r.conf': '# cache\nmaxmemory 1Gi\n' },
  });
  expect(stderr).toContain(
    "Reading the configuration file, at line 2\n>>> 'maxmemory 1Gi'\nargument must be a memory value",
  );
});

test('the server accepts the usual ways to write a value, and CONFIG SET refuses a wrong one', () => {
  const options = `--maxmemory 1GB --save '' '--appendonly yes' --loglevel NOTICE --requirepass 'a "b'`;
  const asked = ['GET maxmemory', 'SET maxmemory 1Gi'].map((words) => `redis-cli -a 'a "b' CONFIG ${words}`).join('; ');
  const { stdout } = runCommand(['sh', '-c', `redis-server ${options} & sleep 0.1; ${asked}`], { tools: servers });
  expect(stdout).toMatch(/^maxmemory\n1073741824\nERR CONFIG SET failed .* argument must be a memory value\n/);
});

function started(file: string, version: string | undefined, options = ''): string {
  const script = `redis-server /r.conf ${options} 2>&1 & sleep 0.1; redis-cli PING 2>/dev/null`;
  const environment = version === undefined ? {} : { REDIS_VERSION: version };
  const { stdout } = runCommand(['sh', '-c', script], { tools: servers, files: { '/r.conf': file }, environment });
  return stdout.trim().split('\n').at(-1) ?? '';
}

const BAD_DIRECTIVE = 'Bad directive or wrong number of arguments';
const UNRESOLVED = '# Module Configuration detected without loadmodule directive or no ApplyConfig call: aborting';

test.each([
  ['dir /var/lib/redis', '7.4.7', 'No such file or directory'],
  ['dir /r.conf', '7.4.7', 'Not a directory'],
  ['dir /tmp\nappendonly yes', '7.4.7', 'PONG'],
  ['dir /var/lib/redis', undefined, 'PONG'],
  ['dir /bitnami/redis/data', '7.4.7', 'PONG'],
  ['maxmemroy 1mb', '7.4.7', BAD_DIRECTIVE],
  ['maxmemroy 1mb', '8.10.1', UNRESOLVED],
  ['maxmemroy', '8.8.0', BAD_DIRECTIVE],
  ['port: 6379', '7.4.7', BAD_DIRECTIVE],
  ['\xef\xbb\xbfport 6379', '7.4.7', BAD_DIRECTIVE],
  ['\xef\xbb\xbf# cache', '8.8.0', UNRESOLVED],
  ['some-new-feature yes', '8.8.0', UNRESOLVED],
  ['some-new-feature yes', '8.10.1', 'PONG'],
  ['loadmodule /a.so\nsome-new-feature yes', '8.8.0', 'PONG'],
  ['io-threads 2\nslave-read-only yes\nrename-command KEYS ""\nsearch-timeout 5\njson.max-depth 9', '8.8.0', 'PONG'],
])('with the file %j, release %s ends with %s', (file, version, lastLine) => {
  expect(started(file, version)).toBe(lastLine);
});

test('the server refuses to start if the folder of --dir is missing', () => {
  expect(started('', '7.4.7', '--dir /var/lib/redis')).toBe('No such file or directory');
});

// Tests that no built-in can take the simulation's thread with a huge size: it works in small steps, or ends with a
// message about the limit.
import { expect, test } from 'vitest';
import { contentFile } from './files/open-regular-file.ts';
import { servers } from './servers/registry.ts';
import { createTestSystem, runCommand, type RunOptions } from './testing.ts';

const GIB = 1024 ** 3;
const HUGE = 1_000_000_000_000;
const LARGE = 400_000_000;
const ITEMS = 'more than 10 million items';
const BITS = 'more than a million bits';
const LINES = 'more than 2 million lines';
const ENGINE = 'values that are this large';

const python = (code: string): string => `python3 -c '${code}'`;
const node = (code: string): string => `node -e '${code}'`;
const sql = (query: string): string =>
  `POSTGRES_PASSWORD=demo postgres > /dev/null 2>&1 & sleep 3; psql -U postgres -c "${query}"`;

function run(script: string, system: RunOptions['system'] = {}) {
  const options = {
    tools: servers,
    toolkit: 'gnu',
    folder: '/tmp',
    system: { memoryLimitBytes: 64 * GIB, ...system },
  } as const;
  return runCommand(['bash', '-c', script], options);
}

test.each([
  [python('import os; os.urandom(300 << 20)'), '256 MiB of random bytes'],
  [python('bytes(10**9)'), ENGINE],
  [python('"x" * 10**9'), ENGINE],
  [python('"x".ljust(10**10)'), ENGINE],
  [python('f"{1:10000000000}"'), ENGINE],
  [python('[0] * 10**8'), 'lists of 100000000 items'],
  [python('list(range(10**8))'), ITEMS],
  [python('a, *b = range(10**9)'), ITEMS],
  [python('range(10**9)[::2]'), ITEMS],
  [python('("x" * 10**8)[::2]'), ITEMS],
  [python('("x," * (2 * 10**7)).split(",")'), ITEMS],
  [python('bytes(10**8).hex()'), ITEMS],
  [python('print(bytes(10**8))'), ITEMS],
  [python('(1).to_bytes(10**9, "big")'), ITEMS],
  [python('import random; random.choices([1], k=10**9)'), ITEMS],
  [python('import random; random.randbytes(10**9)'), 'random.randbytes'],
  [python('import math; math.factorial(10**9)'), 'factorials of numbers above 5000'],
  [python('3 ** 10**9'), BITS],
  [python('(-3) ** 10**9'), BITS],
  [python('1 << 10**9'), BITS],
  [python('1 >> -10**9'), BITS],
  [python('x = 3\nwhile True: x *= x'), BITS],
  [python('pow(3, 10**300, 1 << 900000)'), 'a modulus of more than'],
  [python('x = 1\nfor i in range(100): x <<= 900000'), BITS],
  [python('("x" * 10**8).translate({})'), ITEMS],
  [python('("x" * 10**8).swapcase()'), ITEMS],
  [python('("x " * 10**7).title()'), ITEMS],
  [python('import base64; base64.b64encode(bytes(10**8))'), 'Base64 for more than'],
  [python('import base64; base64.b64decode("A" * 10**8)'), 'Base64 for more than'],
  [node('Buffer.alloc(1e8).toString("base64")'), 'Base64 for more than'],
  [node('Buffer.from("A".repeat(1e8), "base64")'), 'Base64 for more than'],
  [node('let x = 1n; for (let i = 0; i < 100; i++) x <<= 100000n'), BITS],
  [node('Array(1e4).fill(Array(1e5).fill(0)).flat()'), ITEMS],
  [node('[].concat(...Array(1e4).fill(Array(1e5).fill(0)))'), ITEMS],
  [node('const a = Array(1e4).fill(0); Array(1e5).fill(0).flatMap(() => a)'), ITEMS],
  [node('"x".repeat(1e8).match(/x/g)'), ITEMS],
  [node('Object.keys("x".repeat(1e8))'), ITEMS],
  [`awk 'BEGIN { s = "x "; for (i = 0; i < 25; i++) s = s s; split(s, parts) }'`, 'more than 2 million parts'],
  [node('Buffer.alloc(1e9)'), ENGINE],
  [node('"x".repeat(1e9)'), ENGINE],
  [node('"x".padStart(1e10)'), ENGINE],
  [node('Buffer.alloc(1e8).toString("hex")'), ITEMS],
  [node('new Array(1e8)'), ITEMS],
  [node('Array.from({ length: 1e9 })'), ITEMS],
  [node('const a = []; a.length = 4e9; a.fill(0)'), ITEMS],
  [node('const a = []; a[4e9] = 1; a.join()'), ITEMS],
  [node('[..."x".repeat(1e8)]'), ITEMS],
  [node('(10n ** 100000n) ** 100000n'), BITS],
  [node('require("crypto").randomBytes(1e9)'), 'the module crypto'],
  ['echo {1..999}{1..999}', 'a brace expansion of more than 100000 words'],
  [`for i in {1..${HUGE}}; do :; done`, 'a brace expansion of more than 100000 words'],
  [`printf %${LARGE}s x`, 'a field of more than'],
  [`env printf %.${LARGE}d 1`, 'a field of more than'],
  ['mapfile lines < /dev/zero', ENGINE],
  ['yes "" | head -c 3000000 | mapfile lines', LINES],
  ['yes | sort', LINES],
  [`yes | tail -n ${HUGE}`, LINES],
  [`shuf -i 1-${HUGE}`, LINES],
  ['dd if=/dev/zero of=big bs=1G count=1', 'files of up to 256 MiB'],
  ['fallocate -l 100G big', 'files of up to 256 MiB'],
  [`openssl rand ${HUGE}`, 'random bytes at once'],
  [`echo x | hexdump -e '${LARGE}/1 "%02x"'`, 'a width of more than'],
  [`echo x | split -a ${LARGE}`, 'a width of more than'],
  [`echo x > a; echo y > b; diff -y -W ${LARGE} a b`, 'a width of more than'],
  ['echo "(9^99999)^99999" | bc', 'a number with more than 1000000 digits'],
  ['echo "x = 9^9999; while (1) x *= x" | bc', 'a number with more than 1000000 digits'],
  ['echo "scale = 10000; a(1)" | bc -l', 'a() with more than'],
  ['echo "e(100000000)" | bc -l', 'e() of a number above'],
  ['echo "obase = 999; 9^99999" | bc', 'output in base 999'],
  [`dc -e '${LARGE} k 1 3 / p'`, 'a scale with more than'],
  [`dc -e '2 ${HUGE} ^ p'`, 'a number with more than 1000000 digits'],
  [`awk 'BEGIN { x = sprintf("%.*d", 1e10, 1) }'`, ENGINE],
  [`perl -e 'print "x" x ${HUGE}'`, 'more than 20000 repetitions'],
  [sql(`select repeat('x', ${LARGE})`), 'the limit is 10000 times'],
  [sql(`select count(*) from generate_series(1, ${HUGE})`), 'this series'],
])('%s ends with a message about the limit', (script, limit) => {
  const { stderr, exitCode } = run(script);
  expect(stderr).toContain('kubelab');
  expect(stderr).toContain(limit);
  expect(exitCode).not.toBe(0);
});

test('dd gets whole blocks of random bytes', () => {
  expect(run('dd if=/dev/urandom of=noise bs=1M count=3 2> /dev/null; wc -c < noise').stdout).toBe(`${3 << 20}\n`);
});

test.each([
  python('import os; os.urandom(200 << 20)'),
  python('open("/dev/urandom", "rb").read(200 << 20)'),
  python(`sum(range(${HUGE}))`),
  `dd if=/dev/zero of=/dev/null bs=1 skip=${HUGE}`,
  'dd if=/dev/urandom of=/dev/null bs=64M count=100 iflag=fullblock',
  `read -N ${HUGE} text < /dev/zero`,
  `head -c ${HUGE} /dev/zero`,
  `seq ${HUGE}`,
  'xxd /dev/zero',
  'yes',
])('%s lets the clock go on while it works', (script) => {
  const { kernel, system } = createTestSystem({ tools: servers, toolkit: 'gnu' });
  let hasEnded = false;
  kernel.input('run', script, () => {
    const argv = ['/bin/bash', '-c', `${script} > /dev/null`];
    const environment = new Map([['PATH', '/usr/local/bin:/usr/bin:/bin']]);
    system.launch({ argv, environment, descriptors: new Map([[0, contentFile('')]]), onEnd: () => (hasEnded = true) });
  });
  while (!hasEnded && kernel.nowUs < 40_000) kernel.step();
  expect(hasEnded).toBe(false);
});

test.each([
  [python('import os; print(len(os.urandom(5 << 20)))'), '5242880'],
  [python(`print([] * ${HUGE})`), '[]'],
  [python('import random; print(len(set(random.sample(range(300000), 5))))'), '5'],
  [python('items = [1, 0] * 100000; items.sort(); print(items[0], items[-1])'), '0 1'],
  [
    python('print(len((" " * 10**6 + "x ").rstrip()), len(("x" + "ab" * 10**6 + "xa").strip("ab")))'),
    '1000001 2000002',
  ],
  [python('import os; print(os.path.dirname("x" * 10**6 + "//y")[-2:])'), 'xx'],
  [node('console.log(require("path").dirname("x".repeat(1e6) + "/y").length)'), '1000000'],
  [`text=$(${python('print("\\n" * 10**6 + "x")')}); echo \${#text}`, '1000001'],
  [`shuf -i 1-${HUGE} -n 3 | wc -l`, '3'],
  ['dd if=/dev/zero of=big bs=100M count=1 status=none; stat -c %s big', '104857600'],
])('%s has the right result', (script, output) => {
  expect(run(script)).toMatchObject({ stdout: `${output}\n`, exitCode: 0 });
});

test.each([python('list(range(10**8))'), python('bytes(10**9)'), node('new Array(1e8)')])(
  '%s is killed without a message if it exceeds the memory limit',
  (script) => {
    const { stderr, exitCode } = run(`exec ${script}`, { memoryLimitBytes: GIB / 8 });
    expect({ stderr, exitCode }).toEqual({ stderr: '', exitCode: 137 });
  },
);

// Tests the interpreter against what Node 20 printed for the same programs, and what only containers show: servers,
// time, memory, signals.
import { describe, expect, test } from 'vitest';
import { toBytes, toText } from '../bytes.ts';
import { servers } from '../servers/registry.ts';
import { type RunOptions, type RunResult, runCommand } from '../testing.ts';
import recorded from './testdata/recorded.json' with { type: 'json' };

function node(code: string, options: RunOptions = {}): RunResult {
  return runCommand(['node', '-e', toBytes(code)], { tools: servers, ...options });
}

describe('JavaScript prints and ends like in Node', () => {
  test.each(recorded.map((each) => [each.code.join('\n').slice(0, 70), each] as const))(
    '%j',
    (_, { code, stdout, exitCode, error }) => {
      const result = node(code.join('\n'));
      const line = toText(result.stderr)
        .split('\n')
        .find((each) => each.includes('Error:'));
      expect({ stdout: toText(result.stdout), exitCode: result.exitCode, error: line ?? '' }).toEqual({
        stdout: stdout.join('\n'),
        exitCode,
        error,
      });
    },
  );
});

const SERVER = `
const http = require('http');
const server = http.createServer((req, res) => {
  if (req.url === '/crash') throw new Error('crashed');
  let body = '';
  req.on('data', (chunk) => (body += chunk));
  req.on('end', () => {
    res.writeHead(200, { 'Content-Type': 'text/plain' });
    res.end(\`\${req.method} \${req.url} \${body}\\n\`);
  });
});
server.listen(3000, () => console.log('listening on', server.address().port));
`;

test('an HTTP server answers requests, and its port closes when an error ends the program', () => {
  const client = "fetch('http://localhost:3000/f').then((r) => r.text()).then((t) => console.log('fetched', t.trim()))";
  const script = `node /s.js & sleep 1; curl -s -d hello localhost:3000/post; node -e "${client}"; curl -s localhost:3000/crash; sleep 1; curl -s localhost:3000; echo $?`;
  const { stdout, stderr } = runCommand(['sh', '-c', script], { tools: servers, files: { '/s.js': SERVER } });
  expect(stdout).toBe('listening on 3000\nPOST /post hello\nfetched GET /f\n7\n');
  expect(stderr).toContain('Error: crashed\n    at /s.js:4:');
});

test('an error shows its properties, and the place in the program unless a callback gets it', () => {
  const properties = "{\n  errno: -2,\n  code: 'ENOENT',\n  syscall: 'open',\n  path: '/a/b'\n}\n";
  const text = "Error: ENOENT: no such file or directory, open '/a/b'";
  expect(node("require('fs').writeFile('/a/b', '', (error) => console.error(error))").stderr).toBe(
    `[${text}] ${properties}`,
  );
  const { stdout } = node("try { require('fs').readFileSync('/a/b') } catch (error) { console.log(error) }");
  expect(stdout.replace(/\n {4}at .*(?= \{)/, '')).toBe(`${text} ${properties}`);
});

test('timers wait in virtual time, and a handler for SIGTERM ends the program in its own way', () => {
  expect(node('setTimeout(() => {}, 90000)').durationMs).toBeGreaterThanOrEqual(90_000);
  const code = "process.on('SIGTERM', () => process.exit(5)); setInterval(() => {}, 1000)";
  expect(
    runCommand(['sh', '-c', `node -e "${code}" & sleep 2; kill $!; wait $!; echo $?`], { tools: servers }).stdout,
  ).toBe('5\n');
});

test('memory above the limit ends the program, and an endless loop can be killed', () => {
  expect(
    node('const all = []; for (;;) all.push(Buffer.alloc(10e6))', { system: { memoryLimitBytes: 128 * 1024 * 1024 } })
      .exitCode,
  ).toBe(137);
  expect(runCommand(['timeout', '-s', 'KILL', '20', 'node', '-e', 'for (;;) {}'], { tools: servers }).exitCode).toBe(
    137,
  );
});

test.each([
  ["require('crypto')", 'the module crypto'],
  ['/(a+)+$/.test("a")', 'the regular expression /(a+)+$/, whose groups repeat repetitions,'],
])('%j ends with a message, because the interpreter does not have it', (code, what) => {
  const { exitCode, stderr } = node(code);
  expect([exitCode, stderr]).toEqual([1, `node: kubelab does not simulate ${what} in JavaScript\n`]);
});

test('a program cannot reach the JavaScript of the lab', () => {
  const { stdout, stderr } = node(
    "console.log(typeof globalThis.require, typeof ({}).constructor.constructor); ({}).constructor.constructor('return process')()",
  );
  expect([stdout, stderr]).toEqual(['undefined function\n', expect.stringContaining('TypeError')]);
});

test('a request has its socket under the older name connection, too', () => {
  const server = "require('http').createServer((req, res) => res.end(req.connection.remoteAddress)).listen(3000)";
  const script = `node -e "${server}" & sleep 1; curl -s localhost:3000`;
  expect(runCommand(['sh', '-c', script], { tools: servers }).stdout).toBe('::ffff:127.0.0.1');
});

test.each([
  ['printf "a\\r\\nb" |', '<a>\n<b>\nclosed\n0\n'],
  ['< /dev/null', 'closed\n0\n'],
  ['(echo quit; sleep 5; echo late) |', 'closed\n0\n'],
])('readline passes on the lines of %s', (input, output) => {
  const program = `const lines = require('readline').createInterface({ input: process.stdin });
    lines.on('line', (line) => (line === 'quit' ? lines.close() : console.log('<' + line + '>')));
    lines.on('close', () => console.log('closed'));`;
  const options = { tools: servers, files: { '/r.js': program } };
  expect(runCommand(['sh', '-c', `${input} node /r.js; echo $?`], options).stdout).toBe(output);
});

test.each([
  ["require('fs').createReadStream('/a')", 'fs.createReadStream'],
  ["try { require('fs').renameSync('/a', '/b') } catch {}", 'fs.renameSync'],
  ["const { promisify } = require('node:util'); promisify(setTimeout)", 'util.promisify'],
  ["import { spawn } from 'child_process'; spawn('ls')", 'child_process.spawn'],
  ["require('timers')", 'the module timers'],
  ["new URL('http://a')", 'URL'],
  ['[2, 1].toSorted()', 'Array.prototype.toSorted'],
  ["'a'.trimLeft()", 'String.prototype.trimLeft'],
  ['process.stdin.on("data", console.log)', 'stream.on'],
  ['if (require.main === module) console.log(1)', 'require.main'],
  ["require('http').createServer().setTimeout(5)", 'server.setTimeout'],
])('%s ends with a message about our limit', (code, part) => {
  const { stderr, exitCode, system } = node(code);
  expect([stderr, exitCode]).toEqual([`node: kubelab does not simulate ${part} in JavaScript\n`, 1]);
  expect(system.unsimulated).toMatchObject([{ type: 'feature' }]);
});

test.each([
  ["require('fs').readFileSnyc('/a')", 'readFileSnyc is not a function'],
  ['({}).toSorted()', 'toSorted is not a function'],
  ['URLL', 'ReferenceError: URLL is not defined'],
])("%s stays the program's own mistake", (code, message) => {
  const { stderr, system } = node(code);
  expect(stderr).toContain(message);
  expect(system.unsimulated).toEqual([]);
});

test.each([
  "const { spawn, execSync } = require('child_process')",
  "require('http').createServer().closeIdleConnections?.()",
])('%s needs no missing part, so the program goes on', (code) => {
  expect(node(`${code}; console.log('on')`)).toMatchObject({ stdout: 'on\n', exitCode: 0 });
});

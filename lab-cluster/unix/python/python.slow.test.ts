// Tests the interpreter against what Python 3.11 printed for the same programs, and what only containers show: time,
// memory, signals.
import { describe, expect, test } from 'vitest';
import { toBytes, toText } from '../bytes.ts';
import { servers } from '../servers/registry.ts';
import { type RunOptions, type RunResult, runCommand } from '../testing.ts';
import recorded from './testdata/recorded.json' with { type: 'json' };

function python(code: string, options: RunOptions = {}): RunResult {
  return runCommand(['python3', '-c', toBytes(code)], { tools: servers, ...options });
}

describe('Python prints and ends like the real one', () => {
  test.each(recorded.map((each) => [each.code.join('\n').slice(0, 70), each] as const))(
    '%j',
    (_, { code, stdout, exitCode, lastError }) => {
      const result = python(code.join('\n'));
      const error = toText(result.stderr).trim().split('\n').at(-1);
      expect({ stdout: toText(result.stdout), exitCode: result.exitCode, error }).toEqual({
        stdout: stdout.join('\n'),
        exitCode,
        error: lastError,
      });
    },
  );
});

test.each([
  ['at the end of the program', 'f = open("/tmp/a", "w"); f.write("x")', 'x'],
  ['at once if nothing refers to it', 'import os; open("/tmp/a", "w").write("x"); os.system("cat /tmp/a")', 'xx'],
  [
    'when it is opened for writing again',
    'def add(s):\n f = open("/tmp/a", "a"); f.write(s)\nadd("x"); add("y")',
    'xy',
  ],
  [
    'never, if the program is killed',
    'import os; f = open("/tmp/a", "w"); f.write("x"); os.system(f"kill -9 {os.getpid()}")',
    '',
  ],
])('a file that is not closed is written %s', (_, code, printed) => {
  const script = 'python3 -c "$0"; cat /tmp/a';
  expect(runCommand(['sh', '-c', script, code], { tools: servers }).stdout).toBe(printed);
});

test('a traceback shows the lines, and marks what failed', () => {
  const { stderr } = python("def half(x):\n    return x / 0\nprint('start')\nhalf(2)\n");
  expect(stderr).toBe(`Traceback (most recent call last):
  File "<string>", line 4, in <module>
    half(2)
    ~~~~^^^
  File "<string>", line 2, in half
    return x / 0
           ~~^~~
ZeroDivisionError: division by zero
`);
});

test('a program runs from a file with its arguments, and imports files beside it', () => {
  const files = {
    '/app/main.py': 'import sys, greet\nprint(greet.text(sys.argv[1]))',
    '/app/greet.py': 'def text(name):\n    return f"hello {name}"\n',
  };
  expect(runCommand(['python3', '/app/main.py', 'you'], { tools: servers, files }).stdout).toBe('hello you\n');
  const missing = runCommand(['python3', 'app.py'], { tools: servers });
  expect([missing.exitCode, missing.stderr]).toEqual([
    2,
    "python3: can't open file '/app.py': [Errno 2] No such file or directory\n",
  ]);
});

test('a program runs from standard input', () => {
  expect(runCommand(['python3', '-'], { tools: servers, stdin: 'print(6 * 7)' }).stdout).toBe('42\n');
  expect(
    runCommand(['sh', '-c', "python3 <<'EOF'\nfor i in range(2):\n    print(i)\nEOF"], { tools: servers }).stdout,
  ).toBe('0\n1\n');
});

test('subprocess.run ends the program at its timeout, also if a child of it keeps the output open', () => {
  const code = `import subprocess
try:
    subprocess.run('sleep 100; touch /late', shell=True, capture_output=True, timeout=1)
except subprocess.TimeoutExpired as error:
    print(error)`;
  const { stdout, durationMs } = python(code);
  expect([stdout, Math.floor(durationMs / 1000)]).toEqual([
    "Command 'sleep 100; touch /late' timed out after 1 seconds\n",
    1,
  ]);
});

test('time.sleep waits in virtual time', () => {
  expect(python('import time\ntime.sleep(90)').durationMs).toBeGreaterThanOrEqual(90_000);
});

test('memory above the limit ends the program, also when it grows in small steps', () => {
  const system = { memoryLimitBytes: 64 * 1024 * 1024 };
  const growing = "data = []\nwhile True:\n    data.append(' ' * 10**6)";
  expect(python("x = 'x' * 10**8", { system }).exitCode).toBe(137);
  expect(python(growing, { system }).exitCode).toBe(137);
  expect(python("for i in range(100):\n    x = ' ' * 10**7\nprint('ok')", { system }).stdout).toBe('ok\n');
  expect(python("part = ' ' * 10**6\ndata = [part for i in range(1000)]\nprint('ok')", { system }).stdout).toBe('ok\n');
});

test('an endless loop uses CPU time and can be killed', () => {
  const { exitCode } = runCommand(['timeout', '-s', 'KILL', '60', 'python3', '-c', 'while True: pass'], {
    tools: servers,
  });
  expect(exitCode).toBe(137);
});

test('output to a file or pipe is kept back until the end, unless the program asks otherwise', () => {
  const code = "import time\nprint('early')\ntime.sleep(1000)";
  const run = (options: string): string =>
    runCommand(['sh', '-c', `timeout -s KILL 5 python3 ${options} -c "${code}"`], { tools: servers }).stdout;
  expect([run(''), run('-u')]).toEqual(['', 'early\n']);
});

test.each([
  ['import asyncio', 'the module asyncio'],
  ['import os\nos.fork()', 'os.fork'],
  ['eval("1")', 'eval'],
  [
    'from datetime import datetime\ndatetime.fromisoformat("2026-01-01T12:00:00+02:00")',
    "fromisoformat with a time zone other than UTC, or in this form: '2026-01-01T12:00:00+02:00'",
  ],
  [
    'from dataclasses import dataclass\n@dataclass(frozen=True)\nclass A:\n  x: int\nA(1).x = 2',
    'the error for a change of a frozen dataclass',
  ],
  ['import random\nrandom.choices("ab", weights=[1, 2])', 'the argument weights of choices()'],
  ['"ü".encode(encoding="latin-1")', 'the encoding latin-1 for this text'],
  ['"a".encode("utf-16")', 'the encoding utf-16 for this text'],
  ['open("a", "w", encoding="ascii").write("ü")', 'the encoding ascii for this text'],
  ['import subprocess\nsubprocess.run("true", user=1)', 'the argument user of run()'],
  ['import logging\nlogging.basicConfig(filename="log")', 'the argument filename of basicConfig()'],
  ['import argparse\nargparse.ArgumentParser().add_argument("-v", action="count")', "action='count' of add_argument()"],
  ['import collections\ncollections.Counter("a").update("a")', 'Counter.update'],
  ['import collections\ncollections.deque().rotate()', 'deque.rotate'],
  ['import threading\nthreading.Thread(target=lambda: eval("1")).start()', 'eval'],
  ['"a".isascii()', 'str.isascii'],
  ['import time\ntime.gmtime().tm_year', 'tuple.tm_year'],
  ['from datetime import date\ndate.today() - date.today()', '- for date'],
  ['try:\n    import sqlite3\nexcept Exception:\n    pass', 'the module sqlite3'],
])('%j ends with a message, because the interpreter does not have it', (code, what) => {
  const { exitCode, stderr } = python(code);
  expect([exitCode, stderr]).toEqual([1, `python3: kubelab does not simulate ${what} in Python\n`]);
});

const SERVER = `
from http.server import BaseHTTPRequestHandler, HTTPServer
import json
class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == '/bad':
            raise ValueError('broken')
        self.send_response(200 if self.path == '/' else 404)
        self.send_header('Content-Type', 'application/json')
        self.end_headers()
        self.wfile.write(json.dumps({'path': self.path}).encode())
HTTPServer(('', 8080), Handler).serve_forever()
`;

test('a server of http.server answers requests, also those of urllib, and goes on after an exception', () => {
  const client = `
import json, urllib.request, urllib.error
print(json.load(urllib.request.urlopen('http://localhost:8080/'))['path'])
try:
    urllib.request.urlopen('http://localhost:8080/other')
except urllib.error.HTTPError as error:
    print(error, error.read().decode())
`;
  const files = { '/server.py': SERVER, '/client.py': client };
  const script =
    'python3 /server.py 2> /log & sleep 1; curl -s localhost:8080/bad; python3 /client.py; grep -c "^ValueError: broken" /log; kill %1';
  const { stdout } = runCommand(['sh', '-c', script], { tools: servers, files });
  expect(stdout).toBe('/\nHTTP Error 404: Not Found {"path": "/other"}\n1\n');
});

test('a handler for SIGTERM ends the program in its own way', () => {
  const code =
    'import signal, sys, time\nsignal.signal(signal.SIGTERM, lambda *_: sys.exit(5))\nwhile True:\n    time.sleep(1)';
  expect(
    runCommand(['sh', '-c', `python3 -c "${code}" & sleep 2; kill $!; wait $!; echo $?`], { tools: servers }).stdout,
  ).toBe('5\n');
});

test.each([
  ['memoryview(b"")', 'kubelab does not simulate memoryview in Python'],
  ['import tomllib', 'kubelab does not simulate the module tomllib in Python'],
  ['import logging.handlers', 'kubelab does not simulate the module logging.handlers in Python'],
  ['memoryveiw(b"")', "NameError: name 'memoryveiw' is not defined"],
  ['import tomlib', "ModuleNotFoundError: No module named 'tomlib'"],
])('%s is reported as our limit only if Python has it', (code, message) => {
  expect(python(code).stderr).toContain(message);
});

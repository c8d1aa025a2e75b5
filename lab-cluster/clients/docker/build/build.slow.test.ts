// Tests what builds make of Dockerfiles: files and settings, errors, and the steps that they only assume. No cluster
// runs.
import { beforeAll, describe, expect, test } from 'vitest';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { createCluster } from '../../../cluster/create-cluster.ts';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { readIgnoreFile } from './ignore-file.ts';
import { expandWord } from './words.ts';

let cluster: Cluster;
beforeAll(() => {
  cluster = createCluster({ addons: false, workers: 1 });
});

const FILES = {
  'a.txt': 'A\n',
  'b.txt': 'B\n',
  'src/main.go': '',
  'src/secret.key': 'K\n',
  '.dockerignore': '**/*.key\n',
};

function computerWith(Dockerfile: string, files: Readonly<Record<string, string>> = {}): ScriptRunner {
  return new ScriptRunner(cluster, { files: { ...FILES, ...files, Dockerfile } });
}

describe('a built image', () => {
  test.each([
    [
      'copies files by pattern, without the ignored ones',
      'WORKDIR /app\nCOPY *.txt ./\nCOPY src lib\nCMD find . -type f | sort',
      './a.txt\n./b.txt\n./lib/main.go\n',
    ],
    [
      'has the owner and mode of COPY',
      'RUN adduser -D -u 77 app\nCOPY --chown=app --chmod=640 a.txt /x\nCMD stat -c "%u %g %a" /x',
      '77 77 640\n',
    ],
    [
      'has variables but no arguments',
      'ARG A=1\nENV B="$A two" C=${D:-3}\nENV E 4 5\nCMD echo "$A|$B|$C|$E"',
      '|1 two|3|4 5\n',
    ],
    ['passes CMD to ENTRYPOINT', 'CMD ["b"]\nENTRYPOINT ["echo", "a"]', 'a b\n'],
    ['ignores CMD after an ENTRYPOINT in shell form', 'ENTRYPOINT echo a\nCMD ["b"]', 'a\n'],
    ['lacks what a later step removed', 'COPY *.txt /d/\nRUN rm /d/a.txt\nCMD ["ls", "/d"]', 'b.txt\n'],
    [
      'has the results of heredocs',
      'ARG V=1\nCOPY <<E /x\n"$V"\nE\nRUN <<E\necho 2 >> /x\n# note\necho 3 >> /x\nE\nCMD cat /x',
      '"1"\n2\n3\n',
    ],
    ['joins continued lines around a comment', 'RUN echo a \\\n  # note\n  b > /x\nCMD cat /x', 'a b\n'],
    [
      'runs as its user',
      'RUN adduser -D -u 77 app\nUSER app\nWORKDIR /w\nRUN touch x\nCMD echo $(id -u) $HOME $PWD',
      '77 /home/app /w\n',
    ],
    [
      'gets files of an earlier stage',
      'RUN echo 1 > /x\nFROM alpine\nCOPY --from=0 /x /y\nCMD cat /y; ls /x 2>/dev/null',
      '1\n',
    ],
    ['keeps nothing of a mount', 'RUN --mount=source=a.txt,target=/m/a cp /m/a /x\nCMD cat /x /m/a', 'A\n'],
  ])('%s', (_, steps, output) => {
    const computer = computerWith(`FROM busybox\n${steps}\n`);
    expect(computer.run('docker build -q -t x . >/dev/null').output).toBe('');
    expect(computer.run('docker run --rm x').stdout).toBe(output);
  });

  test('is built only from the stages that its target needs', () => {
    const computer = computerWith(
      'ARG T=1.36\nFROM busybox:$T AS one\nARG V\nENV V=$V\nCMD echo $V\nFROM busybox\nRUN false\n',
    );
    expect(computer.run('podman build -q --target one --build-arg V=7 -t x . >/dev/null && podman run x').output).toBe(
      '7\n',
    );
  });

  test('gets what ADD unpacks', () => {
    const computer = computerWith('FROM busybox\nADD a.tgz /d\nCMD cat /d/b.txt\n');
    expect(computer.run('tar czf a.tgz b.txt; docker build -q -t x . >/dev/null; docker run x').output).toBe('B\n');
  });

  test('takes the steps before a changed file from the cache', () => {
    const computer = computerWith('FROM busybox\nCOPY a.txt /\nCOPY b.txt /\nRUN cat /b.txt\n');
    const { stdout } = computer.run(
      'docker build -q . >/dev/null; echo C > b.txt; docker build . 2>&1 | grep -e CACHED -e " C$" | sed "s/ [0-9.]* / /"',
    );
    expect(stdout).toBe('#2 CACHED\n#4 C\n');
  });
});

describe('a build fails', () => {
  test('with the line of the Dockerfile, in the words of each program', () => {
    const computer = computerWith('FROM busybox\nCOPY c.txt /\n');
    expect(computer.run('docker build -q .')).toMatchObject({
      exitCode: 1,
      stderr: `Dockerfile:2
--------------------
   1 |     FROM busybox
   2 | >>> COPY c.txt /
   3 |     
--------------------
ERROR: failed to build: failed to solve: failed to compute cache key: failed to calculate checksum of ref: "/c.txt": not found
`,
    });
    expect(computer.run('podman build -q .')).toMatchObject({
      exitCode: 125,
      stderr:
        'Error: building at STEP "COPY c.txt /": checking on sources under "/workspace": copier: stat: "/c.txt": no such file or directory\n',
    });
  });

  test.each([
    ['FROM busybox\nCOPPY a b', 'line 2: unknown instruction: COPPY (did you mean COPY?)'],
    ['FROM ngnix', 'failed to resolve source metadata for docker.io/library/ngnix:latest: pull access denied'],
    ['FROM busybox\nCOPY src/secret.key /', '"/src/secret.key": not found'],
    ['FROM busybox\nCOPY ../etc/passwd /', '"/etc/passwd": not found'],
    ['FROM busybox\nENV A="b', 'looking for matching double-quote'],
    ['FROM busybox\nRUN <<E\nx', 'unterminated heredoc'],
    ['FROM busybox\nEXPOSE http', 'invalid containerPort: http'],
    ['FROM busybox\nUSER app\nRUN id', 'unable to find user app'],
    ['FROM busybox\nUSER 5\nRUN touch /x', 'Permission denied'],
    ['FROM busybox AS a\nCOPY --from=a /x /y', 'circular dependency detected on stage: a'],
    ['FROM busybox\nHEALTHCHECK curl localhost', 'Unknown type "CURL" in HEALTHCHECK (try CMD)'],
    ['FROM busybox\nADD --checksum=sha256:00 a.txt /', 'checksum requires HTTP(S) or Git sources'],
    ['FROM busybox\nRUN --mount=type=cache,target=/x,shared=locked true', "unexpected key 'shared' in 'shared=locked'"],
    ['FROM alpine\nRUN apt-get update', 'apt-get: not found'],
    ['FROM debian\nRUN apt-get install -y git', 'E: Unable to locate package git'],
    ['FROM debian\nRUN apt-get update && apt-get install git', 'Abort.'],
    ['FROM golang\nRUN ehco a', 'ehco: not found'],
    ['FROM python:3.12-slim\nRUN gcc a.c', 'gcc: not found'],
    ['FROM python:3.12\nRUN pip instal flask', 'unknown command "instal"'],
    ['FROM python:3.12\nRUN pip install -r requirements.txt', 'Could not open requirements file'],
    ['FROM python:3.12\nWORKDIR /app\nRUN pip install flask && cat c.txt', 'c.txt: No such file or directory'],
    ['FROM node:22\nRUN npm ci', 'can only install with an existing package-lock.json'],
    ['FROM golang\nWORKDIR /s\nRUN go build -o /s/app .\nFROM scratch\nCOPY --from=0 /s/ap /', '"/s/ap": not found'],
  ])('for %j', (file, message) => {
    const { exitCode, stderr } = computerWith(`${file}\n`).run('docker build .');
    expect([exitCode, stderr]).toEqual([1, expect.stringContaining(message)]);
  });
});

describe('after a skipped step', () => {
  const buildWith = (command: string): number => {
    const file = `FROM node:22\nWORKDIR /app\nCOPY . .\nRUN npm run build\nRUN ${command}\n`;
    return computerWith(file, { 'package.json': '{"scripts":{"build":"tsc"}}' }).run('docker build .').exitCode;
  };

  test.each([
    'cat PATH',
    'ls PATH',
    'cp PATH /tmp/x',
    'mv PATH y',
    'chmod +x PATH',
    'cd PATH',
    'echo a > PATH',
    'wc < PATH',
    'sh PATH',
    'PATH',
  ])('`%s` may miss a file only where that step may have written it', (command) => {
    const paths = ['dist/x.js', '/app/dist/x.js', '/srv/nope/x.js'];
    expect(paths.map((path) => buildWith(command.replace('PATH', path)))).toEqual([0, 0, 1]);
  });
});

describe('a build names what it only assumes', () => {
  const without = (steps: string): string =>
    `kubelab: this image was built without ${steps}. That its program works is only assumed.\n`;
  const placeholder = (program: string): string => `kubelab: a placeholder runs instead of "${program}".\n`;

  test.each([
    [
      'FROM golang\nRUN go build -o /app\nFROM scratch\nCOPY --from=0 /app /\nCMD ["/app"]',
      without('go build (line 2)') + placeholder('/app'),
    ],
    [
      'FROM python:3.12\nCOPY a.txt app.py\nRUN pip install -r app.py\nCMD python app.py',
      without('pip install (line 3)') + placeholder('/bin/sh -c python app.py'),
    ],
    [
      'FROM node:22\nWORKDIR /w\nCOPY package.json .\nRUN npm run build\nFROM nginx\nCOPY --from=0 /w/dist /usr/share/nginx/html',
      without('npm run build (line 4) and the copy of /w/dist (line 6)'),
    ],
    [
      'FROM alpine\nRUN apk add git && git clone x && cd x\nCMD ["echo"]',
      without('the package git (line 2), git clone (line 2) and the rest of RUN (line 2)'),
    ],
    ['FROM golang\nRUN go build -o /app && echo 1 > /x\nFROM busybox\nCOPY --from=0 /x /', ''],
    ['FROM alpine\nRUN apk add --no-cache jq && echo 1 | jq .', ''],
    ['FROM alpine\nRUN apk add bash\nRUN ["/bin/bash", "-c", "true"]', ''],
  ])('for %j', (file, lines) => {
    const computer = computerWith(`${file}\n`, { 'package.json': '{"scripts":{"build":"vite"}}' });
    expect(computer.run('docker build -q . 2>&1 | grep -v -e ^sha256 -e "not simulated"').stdout).toBe(lines);
  });

  test.each([
    ['["python", "ap.py"]', 2],
    ['python ap.py', 2],
    ['["pyhton", "app.py"]', 127],
    ['["app.py"]', 127],
  ])('and still fails at the start of CMD %s, which no step can have repaired', (command, exitCode) => {
    const computer = computerWith(
      `FROM python:3.12\nWORKDIR /app\nCOPY a.txt app.py\nRUN pip install flask\nCMD ${command}\n`,
    );
    expect(computer.run('docker build -q -t x . >/dev/null 2>&1; docker run x').exitCode).toBe(exitCode);
  });
});

test.each([
  ['CMD ["nginx"]', ''],
  ['CMD nginx', ''],
  ['CMD ["nginx", "-g", "daemon off;"]', 'x\n'],
  ['RUN echo "daemon off;" >> /etc/nginx/nginx.conf\nCMD ["nginx"]', 'x\n'],
])('nginx keeps its container running only in the foreground: %j', (steps, running) => {
  const script =
    'docker build -q -t x . >/dev/null; docker run -d x >/dev/null; sleep 1; docker ps --format {{.Image}}';
  expect(computerWith(`FROM nginx\n${steps}\n`).run(script).output).toBe(running);
});

test.each([
  [String.raw`a\ b'$A'"$A\$"`, 'a b$Ax.tar.gz$'],
  ['${A%.*} ${A%%.*} ${A#*.} ${A##*.}', 'x.tar x tar.gz gz'],
  ['${E:-1}${E-2}${U-3}${A:+4}${U+5}', '134'],
])('the word %s becomes %s', (word, expanded) => {
  expect(expandWord(word, { escape: '\\', variables: new Map(Object.entries({ A: 'x.tar.gz', E: '' })) })).toBe(
    expanded,
  );
});

test('the last matching line of .dockerignore decides, and a pattern begins at the context', () => {
  const paths = ['/a.md', '/README.md', '/docs/a.md', '/out/x/y', '/a/b/c.log', '/# note'];
  expect(paths.filter(readIgnoreFile('# note\n*.md\n!README.md\n/out/\n**/*.log\n'))).toEqual([
    '/a.md',
    '/out/x/y',
    '/a/b/c.log',
  ]);
});

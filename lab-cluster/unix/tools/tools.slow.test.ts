// Tests tools whose output has no counterpart in the installed busybox, or shows the simulated machine.
import { describe, expect, test } from 'vitest';
import { Volume } from '../files/volume.ts';
import { runCommand, type RunOptions } from '../testing.ts';
import { defineTool } from '../tool.ts';

function run(script: string, options: RunOptions = {}): string {
  const { stdout, stderr } = runCommand(['sh', '-c', script], options);
  return stdout + stderr;
}

describe('tools for processes', () => {
  test('ps shows user, time and command line', () => {
    const [header, , , own] = run('ps aux; true').split('\n');
    expect(header).toBe('PID   USER     TIME  COMMAND');
    expect(own).toBe('    3 root      0:00 ps aux');
    expect(run('ps -o pid,ppid=PARENT,comm')).toContain('PID   PARENT COMMAND');
  });

  test('pgrep and pkill find processes by name or command line', () => {
    expect(run('sleep 99 & pgrep sleep; pgrep -f "^sleep 99"; pgrep nothing; echo $?')).toBe('1\n3\n3\n1\n');
    expect(run('sleep 99 & pkill -f "^sleep 99"; wait $!; echo $?')).toContain('143\n');
  });

  test('a process can crash itself', () => {
    expect(run(`sh -c 'kill -SEGV $$'; echo $?; sh -c 'kill -6 $$'; echo $?`)).toBe(
      '139\n134\nSegmentation fault\nAborted\n',
    );
  });

  test('top counts the CPU time between two rounds', () => {
    const output = run('while :; do :; done & top -b -n 2 -d 2; kill $!', { system: { cpus: 1 } });
    expect(output.split('Mem: ')[2]).toMatch(
      /CPU: {2}(9\d|100)% usr[^]*\n +3 +2 root +R +\d+ +0% +0 +(9\d|100)% sh -c/,
    );
  });

  test('top rejects an interval that is no number', () => {
    expect(run('top -b -d x')).toContain("top: invalid number 'x'");
  });

  test('nice, nohup and env run another program in their place', () => {
    expect(run('nice -n 5 echo a; nohup echo b; env X=1 printenv X; printenv MISSING; echo $?')).toBe('a\nb\n1\n1\n');
  });
});

test('a program that starts itself again and again uses time, so that it can be stopped', () => {
  const loop = defineTool({
    names: ['loop'],
    *run(process) {
      yield* process.exec(['loop']);
      return 1;
    },
  });
  expect(runCommand(['timeout', '1', 'loop'], { tools: [loop] }).exitCode).toBe(143);
});

describe('tools for the machine', () => {
  const machine = { cpus: 3, memoryBytes: 2 * 1024 ** 3, kernelRelease: '6.8.0-lab', startedAtUs: 0 };

  test('nproc, free and uname describe the machine, not the limits of the container', () => {
    const system = { machine, cpus: 0.5, memoryLimitBytes: 1024 ** 2 * 64 };
    expect(run('nproc; free -m | grep Mem | cut -c1-19; uname -r', { system })).toBe(
      '3\nMem:           2048\n6.8.0-lab\n',
    );
  });

  test('df and mount list the mounts', () => {
    const system = {
      mounts: [{ path: '/data', volume: new Volume({ maxBytes: 1024 ** 2 }), source: '/dev/vda1', type: 'ext4' }],
    };
    expect(run('echo x > /data/file; df /data', { system })).toBe(
      'Filesystem           1K-blocks      Used Available Use% Mounted on\n/dev/vda1                 1024         1      1024   1% /data\n',
    );
    expect(run('mount -t ext4', { system })).toBe('/dev/vda1 on /data type ext4 (rw,relatime)\n');
    expect(run('mount /dev/vda1 /mnt; echo $?', { system })).toBe(
      '1\nmount: permission denied (are you root?): mounting /dev/vda1 on /mnt\n',
    );
  });

  test('a full volume is an error for the program that writes', () => {
    const system = { mounts: [{ path: '/small', volume: new Volume({ maxBytes: 100_000 }) }] };
    expect(
      run(
        'yes > /small/file; echo $?; cat /small/file > /small/copy; echo $?; dd if=/dev/zero of=/small/x 2>&1 | head -n 1',
        { system },
      ),
    ).toBe(
      "1\n1\ndd: error writing '/small/x': No space left on device\nyes: standard output: No space left on device\ncat: standard output: No space left on device\n",
    );
  });
});

test('dd does not count the block that does not fit', () => {
  const system = { mounts: [{ path: '/small', volume: new Volume({ maxBytes: 100_000 }) }] };
  expect(run('dd if=/dev/zero of=/small/x bs=64k count=2', { system })).toBe(
    "dd: error writing '/small/x': No space left on device\n2+0 records in\n1+0 records out\n",
  );
});

test('busybox runs its functions by name', () => {
  expect(run('busybox echo hello; busybox --list | grep -cx "ls\\|cp"; busybox nothing; echo $?')).toBe(
    'hello\n2\n127\nnothing: applet not found\n',
  );
  expect(run('ls --help 2>&1 | tail -n 1; echo $?')).toMatch(/^Usage: ls .*\n0\n$/);
});

test('watch runs a command every two seconds', () => {
  expect(run('timeout 5 watch -t echo now').match(/now/g)).toHaveLength(3);
});

test('split and cksum', () => {
  expect(
    run(
      'seq 5 | split -l 2 - part-; cat part-ac; ls part-*; printf abc | split -b 2; cat xaa; echo; printf hello | cksum',
    ),
  ).toBe('5\npart-aa\npart-ab\npart-ac\nab\n3287646509 5\n');
});

test('a process that ends itself does nothing more', () => {
  expect(run('sh -c "kill -KILL \\$\\$; echo alive > /tmp/file"; ls /tmp')).not.toContain('file');
});

test('accounts can be added, used and removed', () => {
  const script = 'adduser -D ann; id ann; addgroup dev; adduser ann dev; su ann -c id; deluser ann; id ann';
  expect(run(script)).toBe(
    'uid=1000(ann) gid=1000(ann) groups=1000(ann)\nuid=1000(ann) gid=1000(ann) groups=1000(ann),1001(dev)\nid: unknown user ann\n',
  );
  expect(run('useradd -m bob && useradd bob; echo $?', { toolkit: 'gnu' })).toBe(
    "9\nuseradd: user 'bob' already exists\n",
  );
  expect(run('su', { uid: 1000 })).toBe('su: must be suid to work properly\n');
});

test('a named pipe connects processes that open it one after the other', () => {
  expect(run('mkfifo p; echo first > p & cat p; wait; echo second > p & cat p')).toBe('first\nsecond\n');
});

describe('package managers', () => {
  test('install the programs that the lab has', () => {
    const script =
      'rm /usr/bin/curl; curl -V; apt-get update && apt-get install -y curl ca-certificates; curl -V | head -1 | cut -c 1-6';
    const output = run(script);
    expect(output).toContain('W: Some index files failed to download.');
    expect(output).toContain('Setting up curl ...\n');
    expect(output).toContain('\ncurl 8\n');
    expect(output).toContain('kubelab does not simulate the files of ca-certificates, and installed none\n');
  });

  test('install nothing if they do not know a package, as on a node without internet', () => {
    expect(run('rm /bin/jq; apt-get install -y jq nodjes; echo $?; jq')).toMatch(
      /100\nE: Unable to locate package nodjes\nkubelab: most packages are not simulated.*\nsh: jq: not found\n$/,
    );
    expect(run('apk add --no-cache nodejs; echo $?')).toContain(
      'ERROR: unable to select packages:\n  nodejs (no such package):\n',
    );
  });

  test('need root', () => {
    expect(run('apk add redis; echo $?', { uid: 1000 })).toContain('ERROR: Unable to lock database: Permission denied');
  });
});

describe('perl', () => {
  test('computes pi', () => {
    expect(run("perl -Mbignum=bpi -wle 'print bpi(50)'")).toBe('3.1415926535897932384626433832795028841971693993751\n');
    expect(run("perl -Mbignum=bpi -wle 'print bpi(2000)'")).toMatch(/^3\.14159\d{1988}275901\n$/);
  });

  test('runs short programs', () => {
    expect(run(`perl -e 'print "a", "-" x 3, 2 ** 3 + 1, "\\n"; exit 3'; echo $?`)).toBe('a---9\n3\n');
    expect(run("perl -e 'my $x = 1;'")).toContain('kubelab simulates only short programs');
  });
});

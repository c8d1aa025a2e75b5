// Tests nc with UDP, and its time limits.
import { expect, test } from 'vitest';
import { runCommand } from '../../testing.ts';

const sh = (script: string): ReturnType<typeof runCommand> => runCommand(['sh', '-c', script]);

test('a UDP port receives from one client after the other, and is no TCP port', () => {
  const send = 'for word in one two; do echo $word | nc -u -w1 127.0.0.1 53; done';
  const { stdout } = sh(`nc -ulp 53 & sleep 1; ${send}; nc -z 127.0.0.1 53; echo $?; nc -zu 127.0.0.1 54; echo $?`);
  expect(stdout).toBe('one\ntwo\n1\n1\n');
});

test('ss and netstat list UDP ports only if no other protocol is asked for', () => {
  const { stdout } = sh(
    'nc -ulp 53 & sleep 1; { ss -uln; ss -tln; netstat -tuln; netstat -un; } | grep :53 | tr -s " "',
  );
  expect(stdout).toBe('UNCONN 0 0 0.0.0.0:53 0.0.0.0:*\nudp 0 0 0.0.0.0:53 0.0.0.0:*\n');
});

test('-w ends the wait for a client, and for a server that stays silent', () => {
  expect(sh('nc -l -p 80 -w 2')).toMatchObject({ stderr: 'nc: timeout\n', exitCode: 1 });
  const { exitCode, durationMs } = sh('nc -l -p 80 -e sleep 100 & sleep 1; nc -w 2 127.0.0.1 80');
  expect([exitCode, Math.round(durationMs / 1000)]).toEqual([0, 3]);
});

test('a scan of several ports fails if none is open', () => {
  expect(sh('nc -z 127.0.0.1 80-82; echo $?; nc -lp 81 & sleep 1; nc -z 127.0.0.1 80-82; echo $?').stdout).toBe(
    '1\n0\n',
  );
});

// Tests bash's dates in printf, which the installed busybox does not have.
import { expect, test } from 'vitest';
import { runCommand } from '../testing.ts';

test("bash's printf prints dates: a given one, the current one and that of the shell's start", () => {
  const script =
    "sleep 5; printf '%(%F %T)T|' 86400; printf '%(%T)T|%(%T)T|' -1 -2; printf -v year '%(%Y)T'; echo $year";
  expect(runCommand(['bash', '-c', script]).stdout).toBe('1970-01-02 00:00:00|00:00:05|00:00:00|2026\n');
  expect(runCommand(['sh', '-c', "printf '%(%F)T'"]).stderr).toContain('invalid format');
});

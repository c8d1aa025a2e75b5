// Runs Node, and measures its CPU time with that of all processes that it starts.
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { run } from '../lib/exec.mjs';

const WITH_TIMES = '"$@"; code=$?; times >"$0"; exit $code';
const MS_PER_TICK = 10;

/**
 * Like `run`. The shell's `times` misses each process that no parent waits for, such as the tabs of Chromium. Readings
 * of Linux's /proc miss the last second of each process. So `cpuMs` is the larger of the two. Windows has neither.
 * @param {readonly string[]} args
 * @param {Parameters<typeof run>[2]} options
 * @returns {Promise<{ code: number, output: string, ms: number, cpuMs?: number }>}
 */
export async function runWithCpuTime(args, options) {
  if (process.platform === 'win32') return run(process.execPath, args, options);
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-times-'));
  const file = path.join(folder, 'times');
  const msByPid = new Map();
  const timer = process.platform === 'linux' ? setInterval(() => readDescendants(msByPid), 1000) : undefined;
  const onStart = (pid) => msByPid.set(String(pid), 0);
  const result = await run('sh', ['-c', WITH_TIMES, file, process.execPath, ...args], { ...options, onStart });
  clearInterval(timer);
  const waitedMs = existsSync(file) ? childrenMs(readFileSync(file, 'utf8')) : 0;
  const readMs = [...msByPid.values()].reduce((sum, ms) => sum + ms, 0);
  rmSync(folder, { recursive: true });
  return { ...result, cpuMs: Math.max(waitedMs, readMs) };
}

/** The second line of `times` has the user and the system time of the shell's children, such as `1m2.50s 0m0.31s`. */
function childrenMs(times) {
  const line = times.split('\n')[1].replaceAll(',', '.');
  const [user, system] = [...line.matchAll(/(\d+)m([\d.]+)s/g)].map(
    ([, minutes, seconds]) => Number(minutes) * 60 + Number(seconds),
  );
  return (user + system) * 1000;
}

/** Updates the times of the known processes, and adds their children. */
function readDescendants(msByPid) {
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  for (const pid of pids) {
    const { parent, ms } = statusOf(pid) ?? {};
    if (parent !== undefined && (msByPid.has(pid) || msByPid.has(parent))) msByPid.set(pid, ms);
  }
  // Linux uses the number of an ended process again.
  for (const [pid, ms] of msByPid) {
    if (pid === 'ended' || pids.includes(pid)) continue;
    msByPid.set('ended', (msByPid.get('ended') ?? 0) + ms);
    msByPid.delete(pid);
  }
}

/** Returns undefined for a process that has just ended. */
function statusOf(pid) {
  try {
    const afterName = readFileSync(`/proc/${pid}/stat`, 'utf8').replace(/^.*\) /s, '');
    const { 1: parent, 11: user, 12: system } = afterName.split(' ');
    return { parent, ms: (Number(user) + Number(system)) * MS_PER_TICK };
  } catch {
    return undefined;
  }
}

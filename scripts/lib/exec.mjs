// Runs other programs, and returns or shows their output.
import { spawn } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { root } from './paths.mjs';
import { launchOf } from './programs.mjs';

/**
 * Runs a program to its end and returns its output. `show` also prints the output, and `logFile` gets it as it comes.
 * `onStart` gets the ID of the process. Resolves to `{ code, output, ms }`, also if the program fails.
 */
export function run(
  command,
  args,
  { cwd = root, env = process.env, show = false, logFile = '', onStart = (_pid) => {} } = {},
) {
  const started = performance.now();
  return new Promise((resolve) => {
    const { file, words, isVerbatim } = launchOf(command, args, env);
    const child = spawn(file, words, {
      cwd,
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
      windowsVerbatimArguments: isVerbatim,
    });
    onStart(child.pid);
    const chunks = [];
    const keep = (chunk, to) => {
      chunks.push(chunk);
      if (show) to.write(chunk);
      if (logFile !== '') appendFileSync(logFile, chunk);
    };
    child.stdout.on('data', (chunk) => keep(chunk, process.stdout));
    child.stderr.on('data', (chunk) => keep(chunk, process.stderr));
    const end = (code, note = '') =>
      resolve({ code, output: Buffer.concat(chunks).toString() + note, ms: performance.now() - started });
    child.once('error', (error) => end(127, `${error.message}\n`));
    child.once('close', (code, signal) => end(code ?? 1, signal ? `ended by ${signal}\n` : ''));
  });
}

/**
 * Runs a program that must succeed, with up to `attempts` attempts. Otherwise throws an error with its output.
 * @param {string | { script: string }} command
 * @param {readonly string[]} args
 * @param {Parameters<typeof run>[2] & { attempts?: number }} [options]
 */
export async function mustRun(command, args, { attempts = 1, ...options } = {}) {
  const result = await run(command, args, options);
  if (result.code !== 0 && attempts > 1) return mustRun(command, args, { attempts: attempts - 1, ...options });
  if (result.code !== 0)
    throw new Error(
      `${typeof command === 'string' ? command : command.script} ${args.join(' ')} ended with ${result.code}\n${result.output.slice(-4000)}`,
    );
  return result;
}

/**
 * Returns the environment without variables of an outer npm, VS Code or code-server, which would change the programs
 * started here.
 * @returns {NodeJS.ProcessEnv}
 */
export function cleanEnv(extra = {}) {
  const env = { ...process.env };
  for (const name of Object.keys(env)) {
    if (
      /^(VSCODE_|CODE_SERVER_|PASSWORD$|HASHED_PASSWORD$|ELECTRON_|npm_(package|lifecycle)_|npm_config_local_prefix$|INIT_CWD$|NODE_OPTIONS$)/.test(
        name,
      )
    ) {
      delete env[name];
    }
  }
  return { ...env, ...extra };
}

/** `2.4 s` or `380 ms`. */
export function duration(ms) {
  return ms < 1000 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1)} s`;
}

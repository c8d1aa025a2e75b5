// npm run format: formats all files.
import { run } from '../lib/exec.mjs';
import { packageProgram } from '../lib/programs.mjs';

process.exit(
  (
    await run(packageProgram('@biomejs/biome', 'biome'), ['format', '--write', '.', ...process.argv.slice(2)], {
      show: true,
    })
  ).code,
);

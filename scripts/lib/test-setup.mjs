// Renews the generated code before each run of `npx vitest`, also in watch mode.
import { mustRun } from './exec.mjs';

export async function setup(project) {
  project.onTestsRerun(generate);
  await generate();
}

async function generate() {
  await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
}

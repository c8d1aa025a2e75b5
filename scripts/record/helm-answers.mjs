// npm run tool -- helm-answers [FILE…] [--helm PATH] [--new]: records again what a real helm answers to the questions
// of our tests. To add a question, write a line that begins with `$ ` into a file of
// lab-cluster/testing/helm-answers/testdata/, and record it with that file's name and --new. Without these two, all
// answers are recorded again.
import { bundleForNode } from '../lib/bundle.mjs';
import { run } from '../lib/exec.mjs';

const program = await bundleForNode('lab-cluster/testing/helm-answers/record.node.ts');
const result = await run(process.execPath, [program, ...process.argv.slice(2)], { show: true });
process.exit(result.code);

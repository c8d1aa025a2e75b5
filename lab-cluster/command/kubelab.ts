// The `kubelab` command: runs the program beside it.
import { loadBundle } from './compiled-bundle.ts';

const [, , command = '', ...words] = process.argv;
// Compiled code loads sooner if there is less of it, so the usual run has a file of its own.
const isUsualRun = command === 'run' && !words.some((word) => word.startsWith('--preset'));
const servesEnvtest = command === 'envtest' && words.some((word) => word.startsWith('--secure-port'));
loadBundle('program.cjs', {
  compiledName: isUsualRun ? 'run' : 'program',
  savesCode: ['run', 'serve', 'shell'].includes(command) || servesEnvtest,
});

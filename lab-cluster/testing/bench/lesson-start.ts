// Times the start of a lesson in a new worker, as the editor asks for it. It prints JSON, and also runs in an older
// checkout. The argument is the lesson's folder.
import { lessonFiles } from '../../cli/lesson-folder.ts';
import { HostedLab } from '../fixtures/hosted-lab.ts';
import { cpuSeconds } from './measure.ts';

const folder = lessonFiles(process.argv[2] ?? '');
const lab = new HostedLab({ createSecret: () => '7'.repeat(64) });
// A year after the stored states were made, their certificates must be renewed too.
lab.platform.sleptMs = 365 * 86_400_000;
const startS = cpuSeconds();
const { phase } = await lab.ask('startLesson', { folder, options: { timeOfDay: true } });
if (phase !== 'running') throw new Error(`the lesson is ${phase}`);
console.log(JSON.stringify({ cpuS: cpuSeconds() - startS }));

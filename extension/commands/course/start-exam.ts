// Opens the page that starts a mock exam, or the exam that is running. A link or a row of the Lessons view may name the
// exam and a seed.
import { isMockExam } from '../../activity/activity.ts';
import { vscode } from '../../vscode.ts';
import { defineCommand } from '../command.ts';

const exams = [
  { label: 'CKA', description: 'for cluster administrators' },
  { label: 'CKAD', description: 'for application developers' },
] as const;

export const startExam = defineCommand({
  id: 'kubelab.startExam',
  title: 'Start a Mock Exam',
  picker: { name: 'lessons', hint: 'CKA or CKAD, with a clock' },
  isForExams: true,
  async run(app, name, seed) {
    const named = isMockExam(app.activities.current) ? exams[0] : exams.find(({ label }) => label === name);
    const exam =
      named ?? (await vscode.window.showQuickPick(exams, { placeHolder: 'Which exam are you preparing for?' }));
    if (exam !== undefined)
      await app.course.load().exams.open(exam.label, Number.isSafeInteger(seed) ? Number(seed) : undefined);
  },
});

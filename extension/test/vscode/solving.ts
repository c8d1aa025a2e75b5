// Solves any lesson or drill in VS Code: answers its questions, types its solutions, and inspects the page after each
// task.
import {
  answer,
  type CoursePart,
  enterScript,
  inspect,
  lessonPage,
  lessonText,
  press,
  startLesson,
} from '../drive/lesson.ts';
import { changeTheme, type VscodeWindow } from '../drive/vscode-window.ts';

const THEMES = ['dark', 'light', 'contrast'] as const;

export async function solve(vscode: VscodeWindow, part: CoursePart, number: number): Promise<void> {
  const { page } = vscode;
  const tasks = lessonText(part, number).tasks.filter(({ optional }) => optional !== true);
  await page.setViewportSize({ width: 1366, height: 768 });
  await changeTheme(vscode, THEMES[number % THEMES.length] ?? 'dark');
  await startLesson(page, part, number);
  const frame = await lessonPage(page);
  // A terminal that has just opened drops what is typed before its prompt.
  await page.locator('.editor-group-container .xterm-rows').getByText('$').first().waitFor();
  for (const [index, { question, solution = '' }] of tasks.entries()) {
    const right = question?.choices.findIndex((choice) => choice.right === true);
    if (right !== undefined) await answer(page, right);
    if (solution !== '') await enterScript(page, solution);
    const isLast = index === tasks.length - 1;
    await (isLast ? frame.getByText(/^(?:Lesson|Drill) passed/) : frame.getByRole('button', { name: 'Next task' }))
      .first()
      .waitFor();
    await inspect(vscode, `${part}-${number}-${index + 1}`);
    if (!isLast) await press(frame, 'Next task');
  }
}

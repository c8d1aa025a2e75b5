// Solves any lesson or drill in VS Code: answers its questions, types its solutions, and inspects the page after each
// task.
import { answer, type CoursePart, enterScript, inspect, lessonPage, lessonText, press, startLesson } from './lesson.ts';
import { changeTheme, type Step } from './step.ts';

const themes = ['dark', 'light', 'contrast'] as const;

export function solving(part: CoursePart, number: number): Step {
  const { title, tasks: all } = lessonText(part, number);
  const tasks = all.filter(({ optional }) => optional !== true);
  return {
    name: `${part} ${number}, “${title}”, passes with its solutions`,
    async act(context) {
      const { page } = context;
      await page.setViewportSize({ width: 1366, height: 768 });
      await changeTheme(context, themes[number % themes.length] ?? 'dark');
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
        await inspect(context, `${part}-${number}-${index + 1}`);
        if (!isLast) await press(frame, 'Next task');
      }
    },
  };
}

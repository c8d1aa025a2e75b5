// The last step of the session: it checks the errors that the window has logged. No folder of the profile has `kubelab`
// in its path, so every error with that name comes from the extension.
import type { Step } from './step.ts';

export const consoleErrors: readonly Step[] = [
  {
    name: 'the window logs no violation of the Content Security Policy, and no error of the extension',
    act({ problems }) {
      const ownProblems = problems.filter((problem) => /Content Security Policy|kubelab|kl-/.test(problem));
      if (ownProblems.length > 0) throw new Error(ownProblems.join('\n'));
      return Promise.resolve();
    },
  },
];

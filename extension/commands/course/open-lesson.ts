// Opens Home. A row of the Lessons view names its lesson and task, and a link gives an address such as `#/paths/cka`.
import { defineCommand } from '../command.ts';

export const openLesson = defineCommand({
  id: 'kubelab.openLesson',
  title: 'Open the Course (Lessons)',
  icon: '$(mortar-board)',
  keywords: 'Lessons, Drills, Tutorial, Progress',
  menus: [
    // While time is paused, Step takes its room. One more button would cut off the title.
    {
      menu: 'view/title',
      when: 'view == kubelab.explorer && !(kubelab.active && kubelab.paused)',
      group: 'navigation@8',
    },
    { menu: 'view/title', when: 'view == kubelab.lessons', group: 'navigation@1' },
  ],
  async run(app, id, task) {
    const course = app.course.load();
    if (typeof id === 'string') course.home.noteGivenLink(id);
    if (typeof id !== 'string') await course.lesson.openFront();
    else
      await (id.startsWith('#/')
        ? course.home.openLink(id)
        : course.lesson.open(id, typeof task === 'number' ? task : undefined));
  },
});

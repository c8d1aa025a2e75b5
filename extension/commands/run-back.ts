// Takes the cluster back to the write that gave a field its value, and shows the causes of that write.
import { defineCommand, when } from './command.ts';

export const runBack = defineCommand({
  id: 'kubelab.runBack',
  title: 'Run Back to the Write of a Field',
  palette: when.running,
  menus: [
    { menu: 'view/item/context', when: 'view == kubelab.explorer && viewItem =~ /^object\\./', group: '6_debug@2' },
    { menu: 'editor/context', when: `${when.running} && editorLangId =~ /yaml$/`, group: 'debug@9' },
  ],
  async run(app, argument) {
    if (await app.ensureCluster()) await (await import('../debug/questions.ts')).runBack(app, argument);
  },
});

// link and unlink: give a file another name, and remove one name.
import { errorText } from '../../files/error-text.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

export const link = defineTool({
  names: ['link'],
  run: textTool({
    options: { letters: '' },
    usage: 'FILE LINK',
    *run(io, { operands: [existing, path, ...more] }) {
      if (existing === undefined || path === undefined || more.length > 0) throw new UsageFailure('');
      const linked = io.process.files.link(existing, path);
      if (linked.ok) return 0;
      const what = io.isGnu ? 'cannot create link' : "can't create hardlink";
      throw new ToolFailure(`${what} '${path}' to '${existing}': ${errorText(linked.error)}`);
    },
  }),
});

export const unlink = defineTool({
  names: ['unlink'],
  run: textTool({
    options: { letters: '' },
    usage: 'FILE',
    *run(io, { operands: [path, ...more] }) {
      if (path === undefined || more.length > 0) throw new UsageFailure('');
      const removed = io.process.files.remove(path);
      if (removed.ok) return 0;
      throw new ToolFailure(
        `${io.isGnu ? 'cannot unlink' : "can't remove file"} '${path}': ${errorText(removed.error)}`,
      );
    },
  }),
});

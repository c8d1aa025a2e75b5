// The conditions under which pickers list a command.
import { vscode } from '../../vscode.ts';
import type { App } from '../../app.ts';

export const hasCluster = ({ lab }: App): boolean => lab.state !== null;
export const hasSources = ({ sources }: App): boolean => sources.loaded !== undefined;
export const hasLesson = ({ course }: App): boolean => course.loaded?.lesson.runningKind !== undefined;
export const isRecording = ({ activities }: App): boolean => activities.current.kind === 'recording';
export const isTrusted = (): boolean => vscode.workspace.isTrusted;

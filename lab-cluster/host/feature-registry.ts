// Lists the features of the lab. Each hook is called in this order.
import { ApplicationFeed } from './application-feed.ts';
import { Backlog } from './backlog.ts';
import { Bookmarks } from './bookmarks.ts';
import { ComputerCaller } from './computer-caller.ts';
import { Debugger } from './debugger.ts';
import { ExamFeed } from './exam-feed.ts';
import { HttpsServing } from './https-serving.ts';
import { Keeper } from './keeper.ts';
import type { FeatureClass } from './lab.ts';
import { LessonFeed } from './lesson-feed.ts';
import { LossFeed } from './loss-feed.ts';
import { LocalPorts } from './local-ports.ts';
import { PacketFeed } from './packet-feed.ts';
import { PictureFeed } from './picture-feed.ts';
import { PreparedCheck } from './prepared/prepared-check.ts';
import { ImportedLesson } from './prepared/imported-lesson.ts';
import { PreparedLesson } from './prepared/prepared-lesson.ts';
import { SessionFeed } from './session-feed.ts';
import { SmallClusterHolder } from './small-cluster-holder.ts';
import { Spares } from './spares/spares.ts';
import { TerminalFeed } from './terminal-feed.ts';
import { TimeTravel } from './time-travel.ts';
import { Undo } from './undo.ts';
import { VerdictFeed } from './verdict-feed.ts';
import { WatchFeed } from './watch-feed.ts';
import { ClusterOwnership } from './cluster-ownership.ts';
import { WhatIfRunner } from './what-if-runner.ts';

export const features: readonly FeatureClass[] = [
  Backlog,
  HttpsServing,
  LessonFeed,
  LossFeed,
  ExamFeed,
  Bookmarks,
  TimeTravel,
  Keeper,
  Undo,
  PacketFeed,
  ComputerCaller,
  Debugger,
  WatchFeed,
  VerdictFeed,
  PictureFeed,
  ApplicationFeed,
  SessionFeed,
  LocalPorts,
  TerminalFeed,
  ClusterOwnership,
  Spares,
  WhatIfRunner,
  SmallClusterHolder,
  PreparedLesson,
  ImportedLesson,
  PreparedCheck,
];

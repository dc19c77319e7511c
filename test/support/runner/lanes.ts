// Which projects run side by side. Stages run in sequence. Each lane of a stage is one run of vitest.
import type { Project } from '../../slow-tests.ts';
import type { TestFile } from './list-tests.ts';

export interface Lane {
  readonly projects: readonly Project[];
  /** How many of its files advance at a time. */
  readonly width: number;
  /** The cores that one of its files keeps busy. */
  readonly load: number;
  readonly isComputing?: boolean;
  readonly isBatch?: boolean;
}

/** Labs that run side by side need the whole machine. Running the simulation beside them saves no time, even at a low priority. */
export const lanesByStage: readonly (readonly Lane[])[] = [
  [
    { projects: ['unit', 'simulation'], width: 2, load: 1, isComputing: true },
    { projects: ['prometheus', 'npm', 'python', 'fleet'], width: 1, load: 0.7 },
    // In sequence: a lab adds an address to the machine, and Chromium then aborts its requests with ERR_NETWORK_CHANGED.
    { projects: ['browser', 'main-path', 'lab-alone'], width: 1, load: 0.7 },
  ],
  [
    { projects: ['lab'], width: 2, load: 0.7, isBatch: true },
    { projects: ['lab-waiting', 'lab-shared'], width: 1, load: 0.3, isBatch: true },
  ],
  [{ projects: ['lab-virtual'], width: 1, load: 2 }],
];

export function filesIn({ projects }: Lane, files: readonly TestFile[]): TestFile[] {
  return files.filter(({ project }) => projects.includes(project));
}

const cores = 2;

/** Returns the usual duration of a run of `files` on two cores. They are in the order of their start. */
export function estimateSeconds(files: readonly TestFile[]): number {
  const ofLane = (lane: Lane): number => {
    const ends = Array<number>(lane.width).fill(0);
    for (const { seconds } of filesIn(lane, files)) {
      const start = Math.min(...ends);
      ends[ends.indexOf(start)] = start + seconds;
    }
    return Math.max(...ends);
  };
  const ofCores = (lanes: readonly Lane[]): number =>
    lanes
      .flatMap((lane) => filesIn(lane, files).map(({ seconds }) => seconds * lane.load))
      .reduce((sum, one) => sum + one, 0) / cores;
  return lanesByStage.reduce((sum, lanes) => sum + Math.max(ofCores(lanes), ...lanes.map(ofLane)), 0);
}

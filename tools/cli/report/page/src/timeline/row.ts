// A lane of the timeline.
import type { Time } from '../report';
import type { Pen } from './pen';

export interface Row {
  key: string;
  label: string;
  /** Smaller text after the label. */
  note?: string;
  /** The vertical axis: its maximum is shown above the label, and its caption below. */
  scale?: { maximum: string; caption: string };
  /** It belongs to the row above. */
  isPart?: boolean;
  height: number;
  /** The y offset at which overlays attach to this row. Defaults to its centre. */
  anchor?: number;
  draw: (pen: Pen, top: number) => void;
  /** The tooltip text for time `t`. Events within `reach` of it count as under the pointer. */
  says: (t: Time, reach: Time) => string;
  choose?: () => void;
  /** Whether the row is expanded; undefined if it cannot be. */
  isOpen?: boolean;
}

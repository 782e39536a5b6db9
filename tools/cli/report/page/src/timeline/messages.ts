// Draws messages as arrows between lanes when zoomed in, and the numbered steps that led to a
// finding.
import { placeAt } from '../over_time';
import type { Message, Place, Run } from '../report';
import type { StoryMoment } from '../story';
import type { Overlay } from './lanes';
import { font, type Pen } from './pen';

const mostArrows = 400;
const mostNames = 40;
/** Over a longer span, arrows would be vertical lines. */
const widest = 10e6;

/** The messages in flight between `from` and `to`; null if there are too many to distinguish. */
export function messagesWithin(run: Run, from: number, to: number): Message[] | null {
  const rows = run.messages?.rows ?? [];
  // A message is rarely in flight for more than a minute.
  const first = placeAt({ length: rows.length, at: (i) => rows[i]?.[0] ?? 0 }, from - 60e6) + 1;
  const found: Message[] = [];
  for (let i = first; i < rows.length; ++i) {
    const row = rows[i];
    if (!row || row[0] > to) break;
    if ((row[1] ?? row[0]) < from) continue;
    found.push(row);
    if (found.length > mostArrows) return null;
  }
  return found;
}

function drawArrow(pen: Pen, x: number, y: number, toX: number, toY: number, isLost: boolean) {
  const { canvas, ink } = pen;
  // Lost ones end half way, with a cross.
  const endX = isLost ? (x + toX) / 2 : toX;
  const endY = isLost ? (y + toY) / 2 : toY;
  canvas.strokeStyle = isLost ? ink.bad : ink.soft;
  canvas.lineWidth = 1;
  canvas.beginPath();
  canvas.moveTo(x, y);
  canvas.lineTo(endX, endY);
  if (isLost) {
    canvas.moveTo(endX - 4, endY - 4);
    canvas.lineTo(endX + 4, endY + 4);
    canvas.moveTo(endX + 4, endY - 4);
    canvas.lineTo(endX - 4, endY + 4);
  } else {
    const angle = Math.atan2(endY - y, endX - x);
    for (const side of [-0.4, 0.4]) {
      canvas.moveTo(endX, endY);
      canvas.lineTo(endX - 7 * Math.cos(angle + side), endY - 7 * Math.sin(angle + side));
    }
  }
  canvas.stroke();
}

/** Omits labels that would overlap. */
class Places {
  readonly #taken: [x: number, y: number, width: number][] = [];

  take(x: number, y: number, width: number): boolean {
    const isFree = this.#taken.every(
      ([left, top, wide]) => x > left + wide + 6 || x + width + 6 < left || Math.abs(y - top) > 13,
    );
    if (isFree) this.#taken.push([x, y, width]);
    return isFree;
  }
}

export function drawMessages(run: Run): Overlay {
  return (pen, middles) => {
    const messages = messagesWithin(run, pen.from, pen.to);
    if (!messages || pen.to - pen.from > widest) return;
    const middle = (place: Place): number | undefined => middles.get(`process ${String(place)}`);
    const { canvas, ink } = pen;
    const named: { text: string; left: number; top: number }[] = [];
    for (const [sent, received, from, to, name] of messages) {
      const [y, toY] = [middle(from), middle(to)];
      if (y === undefined || toY === undefined || y === toY) continue;
      const x = pen.x(sent);
      const toX = received === null ? x + 40 : pen.x(received);
      drawArrow(pen, x, y, toX, toY, received === null);
      const at = received === null ? 0.25 : 0.5;
      const text = run.messages?.names[name] ?? '';
      named.push({ text, left: x + (toX - x) * at + 7, top: y + (toY - y) * at });
    }
    if (named.length > mostNames) return;
    const places = new Places();
    canvas.font = `11px ${font}`;
    canvas.textBaseline = 'middle';
    canvas.lineJoin = 'round';
    canvas.lineWidth = 4;
    canvas.strokeStyle = ink.paper;
    canvas.fillStyle = ink.text;
    for (const { text, left, top } of named) {
      if (!places.take(left, top, pen.measure(text))) continue;
      canvas.strokeText(text, left, top);
      canvas.fillText(text, left, top);
    }
  };
}

/** Draws numbered markers for the key events, side by side where they would overlap. */
export function drawStory(story: readonly StoryMoment[], chosen: () => Place | null): Overlay {
  return (pen, middles) => {
    const { canvas, ink } = pen;
    const first = Math.min(...middles.values());
    const drawn: { x: number; y: number }[] = [];
    canvas.lineWidth = 1.25;
    canvas.font = `600 12px ${font}`;
    canvas.textBaseline = 'middle';
    canvas.textAlign = 'center';
    canvas.strokeStyle = ink.text;
    story.forEach(({ t, process, step }, i) => {
      const y = middles.get(`process ${String(process)}`) ?? first;
      let x = pen.x(t);
      while (drawn.some((other) => Math.abs(other.x - x) < 20 && Math.abs(other.y - y) < 18))
        x += 3;
      drawn.push({ x, y });
      if (x < -12 || x > pen.width + 12) return;
      const isChosen = step !== null && step === chosen();
      canvas.beginPath();
      canvas.arc(x, y, 10, 0, 2 * Math.PI);
      canvas.fillStyle = isChosen ? ink.text : ink.paper;
      canvas.fill();
      canvas.stroke();
      canvas.fillStyle = isChosen ? ink.paper : ink.text;
      canvas.fillText(String(i + 1), x, y + 0.5);
    });
    canvas.textAlign = 'start';
  };
}

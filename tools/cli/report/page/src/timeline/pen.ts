// Drawing primitives for lanes: a canvas, its time axis and the page's colours.
import type { Time } from '../report';

export interface Hue {
  fill: string;
  /** A text colour that is readable on this hue. */
  text: string;
}

// The colour palette. `paper` is the background, `wash` a faint fill, and `soft` secondary text.
export interface Ink {
  paper: string;
  wash: string;
  text: string;
  soft: string;
  line: string;
  bad: string;
  fault: Hue;
  epochs: readonly Hue[];
  delays: readonly string[];
  otherDelay: string;
}

const epochCount = 6;
export const delayColourCount = 8;

/** The colours of the page as they are now: light, dark or for print. */
export function readInk(): Ink {
  const style = getComputedStyle(document.documentElement);
  const colour = (name: string): string => style.getPropertyValue(`--${name}`).trim();
  return {
    paper: colour('paper'),
    wash: colour('wash'),
    text: colour('ink'),
    soft: colour('soft'),
    line: colour('line'),
    bad: colour('bad'),
    fault: { fill: colour('fault'), text: colour('on-fault') },
    epochs: Array.from({ length: epochCount }, (_, i) => ({
      fill: colour(`epoch-${String(i)}`),
      text: colour(`on-epoch-${String(i)}`),
    })),
    delays: Array.from({ length: delayColourCount }, (_, i) => colour(`delay-${String(i)}`)),
    otherDelay: colour('delay-other'),
  };
}

/** The index of an epoch's colour. Consecutive epochs differ. */
export function hueOf(epoch: number): number {
  return ((epoch % epochCount) + epochCount) % epochCount;
}

const widths = new Map<string, number>();

export class Pen {
  constructor(
    readonly canvas: CanvasRenderingContext2D,
    readonly ink: Ink,
    readonly width: number,
    readonly from: Time,
    readonly to: Time,
  ) {}

  x(t: Time): number {
    return ((t - this.from) / (this.to - this.from)) * this.width;
  }

  hue(epoch: number): Hue {
    return this.ink.epochs[hueOf(epoch)] ?? this.ink.fault;
  }

  /** The visible part of an interval, at least a pixel wide; null if there is none. */
  span(from: Time, to: Time): [x: number, width: number] | null {
    if (to < this.from || from > this.to) return null;
    const left = Math.max(-2, this.x(from));
    const right = Math.min(this.width + 2, this.x(to));
    return [left, Math.max(1, right - left)];
  }

  bar(from: Time, to: Time, top: number, height: number, fill: string): void {
    const span = this.span(from, to);
    if (!span) return;
    this.canvas.fillStyle = fill;
    // A one-pixel gap separates adjacent bars.
    this.canvas.fillRect(span[0], top, Math.max(1, span[1] - 1), height);
  }

  /** Slanted lines: something is missing here. */
  hatch(from: Time, to: Time, top: number, height: number, colour: string): void {
    const span = this.span(from, to);
    if (!span) return;
    const [x, width] = span;
    const { canvas } = this;
    canvas.save();
    canvas.beginPath();
    canvas.rect(x, top, width, height);
    canvas.clip();
    canvas.strokeStyle = colour;
    canvas.lineWidth = 1;
    canvas.beginPath();
    for (let at = Math.floor((x - height) / 5) * 5; at < x + width; at += 5) {
      canvas.moveTo(at, top + height);
      canvas.lineTo(at + height, top);
    }
    canvas.stroke();
    canvas.restore();
  }

  /** Draws the longest of `texts` that fits in the interval, if any. */
  label(
    from: Time,
    to: Time,
    middle: number,
    colour: string,
    texts: readonly string[],
    size = 12,
  ): void {
    const span = this.span(from, to);
    if (!span || span[1] < 12) return;
    const left = Math.max(0, span[0]);
    const room = Math.min(this.width, span[0] + span[1]) - left - 10;
    this.canvas.font = `500 ${String(size)}px ${font}`;
    const text = texts.find((candidate) => this.measure(candidate) <= room);
    if (text === undefined) return;
    this.canvas.fillStyle = colour;
    this.canvas.textBaseline = 'middle';
    this.canvas.fillText(text, left + 5, middle + 0.5);
  }

  measure(text: string): number {
    const key = `${this.canvas.font}\n${text}`;
    let width = widths.get(key);
    if (width === undefined) {
      width = this.canvas.measureText(text).width;
      if (widths.size > 5000) widths.clear();
      widths.set(key, width);
    }
    return width;
  }
}

export const font = 'system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", sans-serif';

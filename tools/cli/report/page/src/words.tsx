// Text of a run, in which names such as broker-1 stay whole at the end of a line.

const longestName = 40;

export function Words({ text }: { text: string }) {
  const parts = text.split(/(\S*\w-\w\S*)/);
  return (
    <>
      {parts.map((part, i) =>
        i % 2 === 1 && part.length <= longestName ? (
          <span key={i} class="whole">
            {part}
          </span>
        ) : (
          part
        ),
      )}
    </>
  );
}

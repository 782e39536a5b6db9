package odradek;

// The fields of a consumed record that observations report.
record Told(long offset, String sender, long number) {}

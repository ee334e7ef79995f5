# lists the commands
# usage: ./lab help
source tools/lib/common.sh

cat <<'TEXT'
Build Kafka: the visual lab

usage: ./lab COMMAND [ARGUMENT…]

TEXT
for file in tools/lab/*.sh; do
  printf '  %-10s %s\n' "$(basename "$file" .sh)" "$(sed -n '1s/^# //p' "$file")"
done
cat <<TEXT

Start with './lab serve'. For a command's options, run './lab COMMAND --help'.
Tools are installed once, in $cache
TEXT

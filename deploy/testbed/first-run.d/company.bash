# shellcheck shell=bash disable=SC2154  # story.bash has `root`, `jdk`, `work` and `state`
# What a company puts between the bot and its chat: a proxy with a login, and a private certificate authority.

# The chat listens on this machine's loopback, and only the proxy knows its name.
start_company() {
  local sources libraries="$root/deploy/target/lib/*"
  printf -v sources %s: "$root"/{deploy,adapters/contract,bot-core/*}/src/test/java
  mkdir -p "$work/company"
  "$jdk/bin/javac" -J-XX:TieredStopAtLevel=1 -proc:none -nowarn -d "$work/company" -cp "$libraries" -sourcepath "${sources%:}" \
    "$root/deploy/src/test/java/dev/quorate/deploy/company/CompanyChat.java"
  coproc CHAT { exec "$jdk/bin/java" -XX:TieredStopAtLevel=1 -Xmx64m -cp "$work/company:$libraries" dev.quorate.deploy.company.CompanyChat "$work/company"; }
  servers=("$CHAT_PID")
  # Bash closes a coprocess's own descriptors in subshells.
  exec {from_chat}<&"${CHAT[0]}" {to_chat}>&"${CHAT[1]}"
  read -rt "$wait_seconds" chat_urls <&"$from_chat" || stop 1 "the chat did not start."
  printf '%s\n' 'Listen 10.0.1.254' 'Port 3128' 'Timeout 600' 'BasicAuth bot open-sesame' >"$work/company/tinyproxy.conf"
  echo '127.0.0.1 chat.corp.test' >"$work/company/hosts"
  # shellcheck disable=SC2016  # for the inner shell
  unshare --mount sh -c 'mount --bind "$1/hosts" /etc/hosts && exec "$0" -d -c "$1/tinyproxy.conf"' "$tinyproxy" "$work/company" >"$work/company/tinyproxy.log" 2>&1 &
  servers+=($!)
}

stop_company() {
  ((${#servers[@]} == 0)) || kill "${servers[@]}" 2>/dev/null || true
  ((${#servers[@]} == 0)) || wait "${servers[@]}" || true
  servers=()
}

# Prints all that the bot has posted.
in_chat() { # [PERSON TEXT]
  local posts
  echo "$*" >&"$to_chat"
  read -rt "$wait_seconds" posts <&"$from_chat"
  echo "$posts"
}

await_in_chat() { # PATTERN: prints what matches
  eventually is_in_chat "$1" || wrong "expected '$1' in the chat, which has: $(in_chat)"$'\n'"$(on_bot sudo journalctl -u quorate -n 30)"
}

is_in_chat() { grep -oE -- "$1" <<<"$(in_chat)"; } # PATTERN

chat_id() { printf '%-26s' "$1" | tr ' ' x; } # NAME

# As an operator would edit what init wrote.
connect_chat() {
  on_bot sudo install --mode=600 /dev/stdin /etc/quorate/environment <<<'HTTPS_PROXY=http://bot:open-sesame@10.0.1.254:3128'
  on_bot sudo install --mode=600 --owner=quorate /dev/stdin /etc/quorate/token <"$work/company/token"
  on_bot sudo install --mode=644 /dev/stdin /etc/quorate/company.pem <"$work/company/company.pem"
  on_bot sudo sed -i -f - /etc/quorate/quorate.yaml <<SED
s/rooms: \[/&"mattermost:$(chat_id ops)", /
s/{unix: "alice",/& mattermost: $(chat_id alice),/
s/{unix: "bob",/& mattermost: $(chat_id bob),/
s|^chats:.*|&\n  mattermost: {${chat_urls//localhost/chat.corp.test}, token-file: token, ca-file: company.pem}|
SED
}

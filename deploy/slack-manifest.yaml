# The app at Slack that Quorate speaks as. docs/start/slack.md says what to do with it.
# Every scope has its reason; the specs hold this list against the methods and events that the code uses.
display_information:
  name: Quorate
  description: Replaces failed etcd members with the approval of a second engineer.
  background_color: "#1d3d5c"
features:
  app_home:
    home_tab_enabled: true
    messages_tab_enabled: true
    messages_tab_read_only_enabled: false
  bot_user:
    display_name: quorate
    always_online: true
  shortcuts:
    - name: Repair etcd
      type: message
      callback_id: ask
      description: Ask for a plan, with this message as the reason
  slash_commands:
    - command: /quorate
      description: Ask about your etcd clusters, or for a change
      usage_hint: help
      should_escape: true
oauth_config:
  scopes:
    bot:
      - app_mentions:read     # hear `@quorate replace member ...`
      - channels:history      # hear replies in threads of ours; look whether a message arrived when Slack's answer was lost
      - channels:read         # before a vote counts: is the channel ours alone, and is the bot in it
      - chat:write            # plans, votes, progress; answers to one person; edits of the card
      - commands              # /quorate
      - files:write           # whole plans, logs and pictures
      - groups:history        # as channels:history, in private channels
      - groups:read           # as channels:read, for private channels
      - im:history            # hear direct messages: questions only
      - users:read            # before a vote counts: is the account a full, active member of this workspace
settings:
  event_subscriptions:
    bot_events:
      - app_home_opened
      - app_mention
      - message.channels
      - message.groups
      - message.im
      - user_change
  interactivity:
    is_enabled: true
  org_deploy_enabled: false
  socket_mode_enabled: true
  token_rotation_enabled: false

//! Connects a session to its screen. Input is passed on a line at a time, so that it is echoed when it is read.

use super::screen::Screen;
use crate::shell::{Input, SessionId, Shell};
use crate::terminal::Status;
use kafka_lab_model::text;
use std::collections::VecDeque;

#[derive(Clone, Debug)]
pub(super) struct Tab {
    index: u8,
    pub screen: Screen,
    queue: VecDeque<Input>,
}

impl Tab {
    pub(super) fn new(index: u8) -> Self {
        Tab { index, screen: Screen::default(), queue: VecDeque::new() }
    }

    pub(super) fn send(&mut self, shell: &mut Shell, input: &Input) {
        match input {
            Input::Text(typed) if !typed.is_empty() => {
                self.queue.extend(text::lines(typed).map(|line| Input::Text(line.to_owned())))
            }
            Input::Text(_) | Input::EndOfInput => self.queue.push_back(input.clone()),
            Input::Interrupt => {
                let session = SessionId::of_tab(self.index);
                self.queue.clear();
                self.screen.echo(shell.now(), shell.status(session), "^C");
                shell.send(session, input);
            }
        }
    }

    pub(super) fn close(&mut self, shell: &mut Shell) {
        self.queue.clear();
        self.screen.clear(shell.now(), Status::Exited);
        shell.reset(self.index);
    }

    pub(super) fn roll_back(&mut self, screen_len: usize) {
        self.queue.clear();
        self.screen.truncate(screen_len);
    }

    /// Shows the session's output, and gives it as much input as it will read.
    pub(super) fn pump(&mut self, shell: &mut Shell) {
        let (session, now) = (SessionId::of_tab(self.index), shell.now());
        loop {
            shell.take_output(session).iter().for_each(|output| self.screen.print(now, output));
            let status = shell.status(session);
            if status == Status::Exited {
                return self.close(shell);
            }
            self.screen.set_status(now, status);
            match self.queue.pop_front_if(|_| status != Status::Running) {
                None => return,
                Some(Input::Text(line)) if status == Status::Prompt && line.trim() == "clear" => {
                    self.screen.clear(now, status)
                }
                // A second Ctrl-D is easily pressed, and shouldn't close the tab.
                Some(Input::EndOfInput) if status == Status::Prompt => {}
                Some(input) => {
                    if let Input::Text(line) = &input {
                        self.screen.echo(now, status, line);
                    }
                    shell.send(session, &input);
                }
            }
        }
    }
}

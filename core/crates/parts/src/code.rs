//! Compiled parts, which a world can use as its rules.

use crate::formats::{Section, find_definition, normalize, sections};
use crate::interpreter::Program;
use crate::{CodeError, ErrorKind, Part, Question, Rules, SharedRules, Value, describe, join};
use kafka_lab_model::text;
use kafka_lab_sim::command::Script;
use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// The longest source of one part.
pub const SOURCE_BYTES_MAX: usize = 16_000;
/// A function's cache is emptied when its arguments and results add up to this many values.
const CACHED_VALUES_MAX: usize = 200_000;

/// One or more parts. Clones share their compiled code and cached answers.
#[derive(Clone)]
pub struct Code {
    functions: BTreeMap<Part, Arc<Function>>,
    source: Arc<str>,
}

struct Function {
    section: Arc<Section>,
    program: Arc<Mutex<Program>>,
    warnings: Vec<CodeError>,
    cache: Mutex<Cache>,
}

#[derive(Default)]
struct Cache {
    answers: BTreeMap<Question, Result<Value, CodeError>>,
    values: usize,
    operations: u64,
    first_printing_call: Option<Question>,
}

impl Code {
    /// Compiles every part in a file.
    ///
    /// # Errors
    /// The first mistake in it, or that it defines no part.
    pub fn compile(source: &str) -> Result<Code, CodeError> {
        let mut functions = BTreeMap::new();
        for section in sections(source)? {
            for (part, function) in compile_section(section)? {
                if functions.insert(part, Arc::clone(&function)).is_some() {
                    let error = syntax_error(format!("`{}` is defined twice.", part.name()));
                    return Err(function.section.locate(error, Some(part)));
                }
            }
        }
        if functions.is_empty() {
            let names = Part::ALL.map(Part::name).join("`, `");
            return Err(syntax_error(format!("The code defines no part. Name a function one of `{names}`.")));
        }
        Ok(Code::of(functions))
    }

    /// Like [`Code::compile`], but a mistake in one section doesn't hide the others. Code always comes with its part.
    #[must_use]
    pub fn compile_each(source: &str) -> Vec<(Option<Part>, Result<Code, CodeError>)> {
        let mut each = Vec::new();
        for section in sections(source).unwrap_or_default() {
            match (section.part, compile_section(section).map(Code::of)) {
                (_, Ok(code)) => each.extend(code.parts().into_iter().map(|part| (Some(part), Ok(code.only(part))))),
                (part, error) => each.push((part, error)),
            }
        }
        match Code::compile(source) {
            // The mistake is in the file as a whole.
            Err(error) if each.iter().all(|(_, code)| code.is_ok()) => vec![(None, Err(error))],
            _ => each,
        }
    }

    /// Compiles one part. Any other function is only a helper.
    ///
    /// # Errors
    /// The first mistake in it, or that it doesn't define the part.
    pub fn compile_part(part: Part, source: &str) -> Result<Code, CodeError> {
        compile_section(Section { part: Some(part), lines_before: 0, text: normalize(source) }).map(Code::of)
    }

    /// Like [`Code::compile`], for a file that [`text::decode`] can read.
    ///
    /// # Errors
    /// It is in another encoding, or doesn't compile.
    pub fn from_bytes(bytes: &[u8]) -> Result<Code, CodeError> {
        Code::compile(&text::decode(bytes).map_err(|error| syntax_error(error.to_string()))?.text)
    }

    /// Kafka's rules for all ten parts.
    #[must_use]
    pub fn reference() -> Code {
        Code::compile(&join(Part::ALL.map(|part| (part, describe(part).reference)))).expect("the references compile")
    }

    fn of(functions: BTreeMap<Part, Arc<Function>>) -> Code {
        let source = join(functions.iter().map(|(part, function)| (*part, function.section.text.as_str())));
        Code { functions, source: source.into() }
    }

    #[must_use]
    pub fn parts(&self) -> Vec<Part> {
        self.functions.keys().copied().collect()
    }

    /// The same code, replacing no other part.
    #[must_use]
    pub fn only(&self, part: Part) -> Code {
        self.subset(&[part])
    }

    pub(crate) fn subset(&self, parts: &[Part]) -> Code {
        Code::of(parts.iter().filter_map(|part| Some((*part, Arc::clone(self.functions.get(part)?)))).collect())
    }

    /// A file that compiles to exactly these parts, as [`join`] writes it.
    #[must_use]
    pub fn source(&self) -> &str {
        &self.source
    }

    #[must_use]
    pub fn rules(&self) -> SharedRules {
        Arc::new(self.clone())
    }

    /// The same code, with its own cache and count of operations.
    pub(crate) fn uncached(&self) -> Code {
        let copy = |Function { section, program, warnings, .. }: &Function| {
            Arc::new(Function {
                section: section.clone(),
                program: program.clone(),
                warnings: warnings.clone(),
                cache: Mutex::default(),
            })
        };
        Code::of(self.functions.iter().map(|(part, function)| (*part, copy(function))).collect())
    }

    /// Likely mistakes that don't stop the code from running.
    #[must_use]
    pub fn warnings(&self) -> Vec<CodeError> {
        self.functions.values().flat_map(|function| function.warnings.clone()).collect()
    }

    /// The lines that a call prints, even if it then fails. Code is deterministic, so this repeats the call.
    #[must_use]
    pub fn output(&self, question: &Question) -> Vec<String> {
        self.functions.get(&question.part()).map(|function| function.evaluate(question).output).unwrap_or_default()
    }

    /// The earliest call so far that printed something.
    #[must_use]
    pub fn first_printing_call(&self) -> Option<Question> {
        self.functions.values().find_map(|function| lock(&function.cache).first_printing_call.clone())
    }

    /// The interpreter's work so far. Cached answers add nothing.
    #[must_use]
    pub fn operations(&self) -> u64 {
        self.functions.values().map(|function| lock(&function.cache).operations).sum()
    }
}

/// Whether a Rhai expression that calls the source's functions is true. It isn't if anything fails.
#[must_use]
pub fn satisfies(source: &str, expression: &str) -> bool {
    const NAME: &str = "lab_expectation";
    let program = Program::compile(&format!("{}\nfn {NAME}() {{ {expression} }}", normalize(source)));
    source.len() <= SOURCE_BYTES_MAX && program.is_ok_and(|mut program| program.call(NAME, &[], 0).0 == Ok(true.into()))
}

impl Rules for Code {
    fn replaces(&self, part: Part) -> bool {
        self.functions.contains_key(&part)
    }

    fn source(&self) -> &str {
        &self.source
    }

    fn call(&self, question: &Question) -> Result<Value, CodeError> {
        self.functions.get(&question.part()).map_or_else(|| Ok(question.kafka_answer()), |it| it.call(question))
    }

    /// Points an invalid result at its function.
    fn answer(&self, question: &Question) -> Result<Value, CodeError> {
        let part = question.part();
        question.validate(self.call(question)?).map_err(|error| match self.functions.get(&part) {
            Some(function) => function.section.locate(error, Some(part)),
            None => error,
        })
    }
}

/// Combines parts that were compiled separately, so their errors keep their own line numbers.
impl FromIterator<Code> for Code {
    fn from_iter<I: IntoIterator<Item = Code>>(codes: I) -> Self {
        Code::of(codes.into_iter().flat_map(|code| code.functions).collect())
    }
}

impl fmt::Debug for Code {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Code").field(&self.parts()).finish()
    }
}

struct Evaluation {
    answer: Result<Value, CodeError>,
    output: Vec<String>,
    operations: usize,
    /// The size of the arguments.
    values: usize,
}

impl Function {
    fn evaluate(&self, question: &Question) -> Evaluation {
        let (part, arguments) = (question.part(), question.arguments());
        let values: usize = arguments.iter().map(count_values).sum();
        // An assignor may well look at every member for every partition, and long arrays cost more to read.
        let pairs = match question {
            Question::AssignPartitions { members, partitions } => {
                (members.len() + *partitions as usize / 32).saturating_mul(*partitions as usize)
            }
            _ => 0,
        };
        let mut program = lock(&self.program);
        let (answer, operations) = program.call(part.name(), &arguments, values.max(pairs));
        let answer = answer.map_err(|error| self.section.locate(error, Some(part)));
        Evaluation { answer, output: program.take_output(), operations, values }
    }

    fn call(&self, question: &Question) -> Result<Value, CodeError> {
        let mut cache = lock(&self.cache);
        if let Some(answer) = cache.answers.get(question) {
            return answer.clone();
        }
        let Evaluation { answer, output, operations, values } = self.evaluate(question);
        if !output.is_empty() {
            cache.first_printing_call.get_or_insert_with(|| question.clone());
        }
        if cache.values > CACHED_VALUES_MAX {
            (cache.answers, cache.values) = Default::default();
        }
        cache.operations += operations as u64;
        cache.values += values + answer.as_ref().map_or(1, count_values);
        cache.answers.insert(question.clone(), answer.clone());
        answer
    }
}

impl Section {
    /// Makes an error's position relative to the file. An error without one gets that of the part's function.
    fn locate(&self, error: CodeError, part: Option<Part>) -> CodeError {
        let position = error.position.or_else(|| find_definition(&self.text, part?));
        CodeError { position: position.map(|(line, column)| (self.lines_before + line, column)), ..error }
    }
}

fn compile_section(section: Section) -> Result<BTreeMap<Part, Arc<Function>>, CodeError> {
    if section.text.trim().len() > SOURCE_BYTES_MAX {
        let message = format!("The code is too long. A part can have up to {} kB.", SOURCE_BYTES_MAX / 1_000);
        return Err(CodeError::new(ErrorKind::Limit, message));
    }
    let program = Program::compile(&section.text).map_err(|error| section.locate(error, None))?;
    let is_defined = |part: &Part| program.defines(part.name());
    let parts = section.part.map_or_else(|| Part::ALL.into_iter().filter(is_defined).collect(), |part| vec![part]);
    if let Some(part) = parts.iter().find(|part| program.parameters(**part).is_none()) {
        let message = format!("The code must define `fn {}({})`.", part.name(), part.parameters().join(", "));
        return Err(section.locate(syntax_error(message), Some(*part)));
    }
    let (section, program) = (Arc::new(section), Arc::new(Mutex::new(program)));
    let function = |part| Function {
        warnings: warnings(part, &lock(&program), &section),
        section: Arc::clone(&section),
        program: Arc::clone(&program),
        cache: Mutex::default(),
    };
    Ok(parts.into_iter().map(|part| (part, Arc::new(function(part)))).collect())
}

fn warnings(part: Part, program: &Program, section: &Section) -> Vec<CodeError> {
    let (mut warnings, expected) = (Vec::new(), part.parameters());
    let mut names = program.parameters(part).into_iter().flatten().zip(expected);
    if let Some((name, meaning)) = names.find(|(name, meaning)| name != *meaning && expected.contains(name)) {
        let message = format!(
            "Arguments are passed by position, so your `{name}` gets the value of `{meaning}`. Write `fn {}({})`.",
            part.name(),
            expected.join(", ")
        );
        warnings.push(section.locate(syntax_error(message), Some(part)));
    }
    let printed = program.take_output().into_iter();
    warnings.extend(printed.map(|line| syntax_error(format!("Printed while loading the code: {line}"))));
    warnings
}

fn count_values(value: &Value) -> usize {
    1 + match value {
        Value::List(items) => items.iter().map(count_values).sum(),
        Value::Map(fields) => fields.iter().map(|(_, value)| count_values(value)).sum(),
        _ => 0,
    }
}

fn syntax_error(message: String) -> CodeError {
    CodeError::new(ErrorKind::Syntax, message)
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A script that `kafka-lab run` plays with this code.
#[must_use]
pub fn script_with_code(script: &Script, code: &Code) -> String {
    crate::formats::embed(script, code.source())
}

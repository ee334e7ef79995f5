//! The parts of a linked wasm module that refer to its functions.

use std::error::Error;

use wasm_encoder::{NameMap, NameSection, RawSection, SectionId};
use wasmparser::{
    ElementItems, ElementKind, Export, FunctionBody, KnownCustom, Name, Operator, Parser, Payload, TypeRef,
};

pub(crate) type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// Functions are numbered as in wasm: the imports first, then those with a body.
#[derive(Default)]
pub(crate) struct Module<'a> {
    /// Every section but the names, in order.
    pub sections: Vec<RawSection<'a>>,
    pub imports: Vec<&'a str>,
    /// For each body, the index of its type.
    pub function_types: Vec<u32>,
    pub bodies: Vec<FunctionBody<'a>>,
    pub exports: Vec<Export<'a>>,
    /// The function table's segments, each with its offset.
    pub elements: Vec<(i32, Vec<u32>)>,
    /// By function. Empty for one without a name.
    pub function_names: Vec<&'a str>,
    /// wasm-bindgen finds the stack pointer by its name.
    global_names: NameMap,
}

impl<'a> Module<'a> {
    pub(crate) fn parse(wasm: &'a [u8]) -> Result<Self> {
        let mut module = Module::default();
        for payload in Parser::new(0).parse_all(wasm) {
            let payload = payload?;
            let section = payload.as_section();
            match payload {
                Payload::ImportSection(reader) => {
                    for import in reader.into_imports() {
                        let import = import?;
                        module.imports.extend(matches!(import.ty, TypeRef::Func(_)).then_some(import.name));
                    }
                }
                Payload::FunctionSection(reader) => module.function_types = collect(reader)?,
                Payload::ExportSection(reader) => module.exports = collect(reader)?,
                Payload::ElementSection(reader) => {
                    for element in collect(reader)? {
                        if let (ElementKind::Active { offset_expr, .. }, ElementItems::Functions(functions)) =
                            (element.kind, element.items)
                            && let Operator::I32Const { value } = offset_expr.get_operators_reader().read()?
                        {
                            module.elements.push((value, collect(functions)?));
                        } else {
                            return Err("only active segments of functions are supported".into());
                        }
                    }
                }
                Payload::CodeSectionEntry(body) => module.bodies.push(body),
                Payload::CustomSection(custom) => {
                    if let KnownCustom::Name(reader) = custom.as_known() {
                        reader.into_iter().try_for_each(|names| module.read_names(names?))?;
                        continue;
                    }
                }
                _ => {}
            }
            module.sections.extend(section.map(|(id, range)| RawSection { id, data: &wasm[range] }));
        }
        module.function_names.resize(module.function_count(), "");
        Ok(module)
    }

    fn read_names(&mut self, names: Name<'a>) -> Result<()> {
        match names {
            Name::Function(names) => {
                self.function_names.resize(self.function_count(), "");
                for naming in collect(names)? {
                    self.function_names[naming.index as usize] = naming.name;
                }
            }
            Name::Global(names) => collect(names)?.iter().for_each(|it| self.global_names.append(it.index, it.name)),
            _ => {}
        }
        Ok(())
    }

    pub(crate) fn function_count(&self) -> usize {
        self.imports.len() + self.bodies.len()
    }

    /// The contents of a section, which are empty if it is missing.
    pub(crate) fn section(&self, id: SectionId) -> &'a [u8] {
        self.sections.iter().find(|section| section.id == id as u8).map_or(&[], |section| section.data)
    }

    /// Encodes this module with other contents for some sections, and other names for its functions.
    pub(crate) fn encode_with(&self, replaced: &[(SectionId, Vec<u8>)], function_names: &[&str]) -> Vec<u8> {
        let mut module = wasm_encoder::Module::new();
        for &RawSection { id, data } in &self.sections {
            let replacement = replaced.iter().find(|(other, _)| *other as u8 == id);
            module.section(&RawSection { id, data: replacement.map_or(data, |(_, data)| data) });
        }
        let mut functions = NameMap::new();
        (0..)
            .zip(function_names)
            .filter(|(_, name)| !name.is_empty())
            .for_each(|(at, name)| functions.append(at, name));
        let mut names = NameSection::new();
        names.functions(&functions);
        names.globals(&self.global_names);
        module.section(&names);
        module.finish()
    }
}

fn collect<T>(items: impl IntoIterator<Item = wasmparser::Result<T>>) -> Result<Vec<T>> {
    Ok(items.into_iter().collect::<wasmparser::Result<_>>()?)
}

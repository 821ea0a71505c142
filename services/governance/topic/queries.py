"""Query handlers for topics, with their permission checks."""

from collections.abc import Iterable

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Forbidden
from contracts.governance.queries import (
    FindDoubtedSubjects,
    GetTopic,
    GetTopicCourse,
    ListSubjects,
    ListTopicActions,
    ListTopics,
    ListTopicsOfCommunity,
)
from contracts.governance.views.topics import (
    Subjects,
    SubjectView,
    TopicActions,
    TopicCourse,
    TopicPage,
    TopicState,
    TopicView,
)
from services.governance import paging
from services.governance.authority import may_see_unpublished
from services.governance.topic import course, reads, wording
from services.governance.topic.actions import list_actions
from services.governance.topic.errors import UnknownTopic
from services.governance.topic.subjects import SUBJECTS, Subject


def list_subjects(_database: Database, _query: ListSubjects) -> Subjects:
    """Return the subjects that a topic can have."""
    return _build_subject_views(SUBJECTS.values())


def find_doubted_subjects(_database: Database, query: FindDoubtedSubjects) -> Subjects:
    """Return the subjects with special rules that a question's wording suggests, as shown on an agenda.

    Raises: UnknownSubject.
    """
    return _build_subject_views(wording.list_doubted_for_residents(query.text, query.subject))


def _build_subject_views(found: Iterable[Subject]) -> Subjects:
    return Subjects(
        items=tuple(
            SubjectView(
                code=each.code,
                name_zh=each.name_zh,
                name_en=each.name_en,
                hearing=each.hearing,
                of_owners=each.of_owners,
                major=each.major,
            )
            for each in found
        )
    )


def list_topics(database: Database, query: ListTopics) -> TopicPage:
    """Return a public page of admitted topics. Raises: Invalid, MalformedCursor."""
    behind = paging.decode(query.cursor)
    limit = paging.validate_limit(query.limit)
    with database.reading() as connection:
        return reads.read_page(
            connection, community=query.community, states=reads.PUBLISHED, behind=behind, limit=limit
        )


def get_topic(database: Database, query: GetTopic) -> TopicView:
    """Return an admitted topic, or a declined one that a published proceeding refers to.

    Raises: UnknownTopic.
    """
    with database.reading() as connection:
        topic = reads.find(connection, query.topic_id, states=reads.PUBLISHED)
        if topic is None and course.has_formal_proceeding(connection, query.topic_id):
            topic = reads.find(connection, query.topic_id, states=(TopicState.DECLINED,))
    if topic is None:
        raise UnknownTopic
    return reads.build_view(topic)


def get_topic_course(database: Database, query: GetTopicCourse) -> TopicCourse:
    """Return a topic's published proceedings and their work; empty for an unknown topic."""
    with database.reading() as connection:
        return course.read_course(connection, query.topic_id)


def list_topic_actions(database: Database, principal: Principal, query: ListTopicActions) -> TopicActions:
    """Return the steps that the caller may take on a topic. Raises: UnknownTopic."""
    with database.reading() as connection:
        topic = reads.find(connection, query.topic_id, states=tuple(TopicState))
        under_way = reads.has_open_hearing(connection, query.topic_id)
    if topic is None or not may_see_unpublished(principal, topic.community):
        raise UnknownTopic
    return TopicActions(topic_id=topic.id, actions=list_actions(topic, principal, under_way=under_way))


def list_community_topics(
    database: Database, principal: Principal, query: ListTopicsOfCommunity
) -> TopicPage:
    """Return a page of a community's topics, including unpublished ones.

    Raises: Forbidden, Invalid, MalformedCursor.
    """
    if not may_see_unpublished(principal, query.community):
        raise Forbidden("you do not belong to this community")
    behind = paging.decode(query.cursor)
    limit = paging.validate_limit(query.limit)
    with database.reading() as connection:
        return reads.read_page(
            connection, community=query.community, states=tuple(TopicState), behind=behind, limit=limit
        )


QUERIES = (
    answer_anyone(ListSubjects, list_subjects),
    answer_anyone(FindDoubtedSubjects, find_doubted_subjects),
    answer_anyone(ListTopics, list_topics),
    answer_anyone(GetTopic, get_topic),
    answer_anyone(GetTopicCourse, get_topic_course),
    answer(ListTopicActions, list_topic_actions),
    answer(ListTopicsOfCommunity, list_community_topics),
)

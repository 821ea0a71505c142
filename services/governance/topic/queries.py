"""What can be asked about topics, and who sees which."""

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Forbidden
from contracts.governance.queries import (
    GetTopic,
    ListSubjects,
    ListTopicActions,
    ListTopics,
    ListTopicsOfCommunity,
)
from contracts.governance.views.topics import (
    Subjects,
    SubjectView,
    TopicActions,
    TopicPage,
    TopicState,
    TopicView,
)
from services.governance import paging
from services.governance.authority import sees
from services.governance.topic import reads
from services.governance.topic.actions import actions_of
from services.governance.topic.errors import UnknownTopic
from services.governance.topic.subjects import SUBJECTS


def subjects(_database: Database, _query: ListSubjects) -> Subjects:
    """Return what topics can be about."""
    return Subjects(
        items=tuple(
            SubjectView(code=each.code, name_zh=each.name_zh, name_en=each.name_en, hearing=each.hearing)
            for each in SUBJECTS.values()
        )
    )


def published(database: Database, query: ListTopics) -> TopicPage:
    """Return the topics that were admitted, for everybody. Raises: Invalid, MalformedCursor."""
    behind, most = paging.decode(query.cursor), paging.checked(query.limit)
    with database.reading() as connection:
        return reads.page(
            connection, community=query.community, states=reads.PUBLISHED, behind=behind, limit=most
        )


def one_published(database: Database, query: GetTopic) -> TopicView:
    """Return one topic that was admitted. Raises: UnknownTopic."""
    with database.reading() as connection:
        topic = reads.one(connection, query.topic_id, states=reads.PUBLISHED)
    if topic is None:
        raise UnknownTopic
    return reads.view_of(topic)


def topic_actions(database: Database, principal: Principal, query: ListTopicActions) -> TopicActions:
    """Return what the committee may do with a topic of its community. Raises: UnknownTopic."""
    with database.reading() as connection:
        topic = reads.one(connection, query.topic_id, states=tuple(TopicState))
        under_way = reads.is_heard_now(connection, query.topic_id)
    if topic is None or not sees(principal, topic.community):
        raise UnknownTopic
    return TopicActions(topic_id=topic.id, actions=actions_of(topic, principal, under_way=under_way))


def of_community(database: Database, principal: Principal, query: ListTopicsOfCommunity) -> TopicPage:
    """Return every topic of one's own community. Raises: Forbidden, Invalid, MalformedCursor."""
    if not sees(principal, query.community):
        raise Forbidden("you do not belong to this community")
    behind, most = paging.decode(query.cursor), paging.checked(query.limit)
    with database.reading() as connection:
        return reads.page(
            connection, community=query.community, states=tuple(TopicState), behind=behind, limit=most
        )


QUERIES = (
    answer_anyone(ListSubjects, subjects),
    answer_anyone(ListTopics, published),
    answer_anyone(GetTopic, one_published),
    answer(ListTopicActions, topic_actions),
    answer(ListTopicsOfCommunity, of_community),
)
